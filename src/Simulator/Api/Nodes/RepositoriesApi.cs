using System.Text.Json;

namespace Jarvis.Simulator.Api.Nodes;

/// <summary>A node's APT repositories: enterprise with an active subscription, and otherwise no-subscription.</summary>
internal static class RepositoriesApi
{
    public static void List(ApiCall call, Utf8JsonWriter json)
    {
        var node = call.LiveNode;
        var isEnterprise = node.SubscriptionStatus == "active";
        var handle = isEnterprise ? "enterprise" : "no-subscription";
        var host = isEnterprise ? "https://enterprise.proxmox.com" : "http://download.proxmox.com";
        json.WriteStartObject();
        json.WriteString("digest"u8, new string('0', 64));
        json.WriteStringArray("errors"u8, []);
        json.WriteStringArray("infos"u8, []);
        json.WritePropertyName("files"u8);
        json.WriteObjectArray<string>(["/etc/apt/sources.list.d/proxmox.sources"], path =>
        {
            json.WriteString("path"u8, path);
            json.WriteString("file-type"u8, "sources");
            json.WriteStartArray("digest"u8);
            json.WriteEndArray();
            json.WriteStartArray("repositories"u8);
            json.WriteStartObject();
            json.WriteStringArray("Types"u8, ["deb"]);
            json.WriteStringArray("URIs"u8, [$"{host}/debian/pve"]);
            json.WriteStringArray("Suites"u8, [node.PveVersion.StartsWith('8') ? "bookworm" : "trixie"]);
            json.WriteStringArray("Components"u8, [$"pve-{handle}"]);
            json.WriteString("FileType"u8, "sources");
            json.WriteNumber("Enabled"u8, 1);
            json.WriteEndObject();
            json.WriteEndArray();
        });
        json.WritePropertyName("standard-repos"u8);
        json.WriteObjectArray<(string Handle, string Name)>(
            [("enterprise", "Enterprise"), ("no-subscription", "No-Subscription"), ("test", "Test")],
            repository =>
            {
                json.WriteString("handle"u8, repository.Handle);
                json.WriteString("name"u8, repository.Name);
                // A repository that is not configured has no status.
                if (repository.Handle == handle)
                {
                    json.WriteNumber("status"u8, 1);
                }
            }
        );
        json.WriteEndObject();
    }
}
