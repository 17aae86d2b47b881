using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>A node's APT repositories.</summary>
internal static class RepositoriesApi
{
    public static void List(ApiCall call, Utf8JsonWriter json)
    {
        var node = call.LiveNode;
        json.WriteStartObject();
        json.WriteString("digest"u8, GetDigest(node));
        json.WriteStringArray("errors"u8, []);
        json.WriteStringArray("infos"u8, []);
        json.WritePropertyName("files"u8);
        json.WriteObjectArray(node.Repositories, repository =>
        {
            json.WriteString("path"u8, repository.Path);
            json.WriteString("file-type"u8, "sources");
            json.WriteStartArray("digest"u8);
            json.WriteEndArray();
            json.WriteStartArray("repositories"u8);
            json.WriteStartObject();
            json.WriteStringArray("Types"u8, ["deb"]);
            json.WriteStringArray("URIs"u8, [repository.Uri]);
            json.WriteStringArray("Suites"u8, [GetSuite(node)]);
            json.WriteStringArray("Components"u8, [repository.Component]);
            json.WriteString("FileType"u8, "sources");
            json.WriteFlag("Enabled"u8, repository.IsEnabled);
            json.WriteEndObject();
            json.WriteEndArray();
        });
        json.WritePropertyName("standard-repos"u8);
        json.WriteObjectArray(VirtualRepository.Handles, handle =>
        {
            json.WriteString("handle"u8, handle);
            json.WriteString("name"u8, handle);
            // A repository that is not configured has no status.
            if (node.Repositories.Find(repository => repository.Handle == handle) is { } configured)
            {
                json.WriteFlag("status"u8, configured.IsEnabled);
            }
        });
        json.WriteEndObject();
    }

    public static void Add(ApiCall call, Utf8JsonWriter json)
    {
        var repositories = GetUnchanged(call);
        var handle = call.GetRequired("handle");
        if (!VirtualRepository.Handles.Contains(handle))
        {
            throw PveException.Failed($"unknown variant `{handle}`");
        }

        var index = repositories.FindIndex(repository => repository.Handle == handle);
        if (index < 0)
        {
            repositories.Add(new(handle, true));
        }
        else
        {
            repositories[index] = new(handle, true);
        }

        json.WriteNullValue();
    }

    public static void Change(ApiCall call, Utf8JsonWriter json)
    {
        var repositories = GetUnchanged(call);
        var path = call.GetRequired("path");
        var file = repositories.FindIndex(repository => repository.Path == path);
        if (file < 0 || call.GetInt("index") != 0)
        {
            throw PveException.Failed(file < 0 ? $"invalid path - {path}" : $"invalid index - {call.GetInt("index")}");
        }

        var current = repositories[file];
        repositories[file] = current with { IsEnabled = call.GetFlag("enabled", current.IsEnabled) };
        json.WriteNullValue();
    }

    private static List<VirtualRepository> GetUnchanged(ApiCall call) =>
        call.GetOptional("digest") is { } digest && digest != GetDigest(call.LiveNode)
            ? throw PveException.Failed("detected modified configuration - file changed by other user? Try again.")
            : call.LiveNode.Repositories;

    private static string GetSuite(VirtualNode node) =>
        node.PveVersion.Split('.')[0] switch
        {
            "7" => "bullseye",
            "8" => "bookworm",
            "10" => "forky",
            _ => "trixie",
        };

    private static string GetDigest(VirtualNode node) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', node.Repositories))));
}
