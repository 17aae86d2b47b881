using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace Jarvis.Simulator.Api;

/// <summary>The index of container templates, and downloads from it. Nothing is fetched from the network.</summary>
internal static class AppliancesApi
{
    private static readonly Appliance[] Index =
    [
        new("ubuntu-24.04-standard", "24.04-2", "zst", "system", "Ubuntu 24.04"),
        new("debian-13-standard", "13.1-2", "zst", "system", "Debian 13"),
        new("proxmox-mail-gateway-9.1-standard", "9.1-1", "zst", "mail", "Proxmox Mail Gateway 9.1"),
        new("alpine-3.22-default", "20250617", "xz", "system", "Alpine Linux 3.22"),
        new("rockylinux-10-default", "20251001", "xz", "system", "Rocky Linux 10"),
        new("debian-12-standard", "12.12-1", "zst", "system", "Debian 12"),
    ];

    public static void List(ApiCall call, Utf8JsonWriter json)
    {
        call.Cluster.GetLiveNode(call.Node);
        json.WriteObjectArray(Index, appliance =>
        {
            json.WriteString("template"u8, appliance.FileName);
            json.WriteString("package"u8, appliance.Package);
            json.WriteString("version"u8, appliance.Version);
            json.WriteString("section"u8, appliance.Section);
            json.WriteString("headline"u8, appliance.Headline);
            json.WriteString("type"u8, "lxc");
            json.WriteString("architecture"u8, "amd64");
            json.WriteString("location"u8, appliance.Location.AbsoluteUri);
            json.WriteString(
                "sha512sum"u8,
                Convert.ToHexStringLower(SHA512.HashData(Encoding.UTF8.GetBytes(appliance.FileName)))
            );
        });
    }

    public static void Download(ApiCall call, Utf8JsonWriter json)
    {
        var storageId = call.GetRequired("storage");
        call.Permissions.Require("/storage/" + storageId, "Datastore.AllocateTemplate");
        var name = call.GetRequired("template");
        var appliance = Array.Find(Index, a => a.FileName == name)
            ?? throw PveException.InvalidParameter("template", "no such template");
        var storage = call.Cluster.GetStorageOn(call.Node, storageId);
        if (!storage.SupportsContent("vztmpl"))
        {
            throw PveException.Failed($"storage '{storageId}' does not support templates");
        }

        // An existing file that has the index's checksum is kept.
        json.WriteStringValue(
            storage.Find($"{storageId}:vztmpl/{name}", call.Node) is null
                ? call.Cluster.Volumes.Download(call.Node, storageId, "vztmpl", name, appliance.Location, call.User)
                : call.Cluster.Tasks.Launch(call.LiveNode, "download", name, call.User, run => run.Complete())
        );
    }

    private sealed record Appliance(string Package, string Version, string Compression, string Section, string Headline)
    {
        public string FileName => $"{Package}_{Version}_amd64.tar.{Compression}";

        public Uri Location => new($"https://templates.example/{Section}/{FileName}");
    }
}
