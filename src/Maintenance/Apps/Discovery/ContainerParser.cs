using System.Globalization;
using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Apps;

/// <summary>Parses the JSON records of one container engine.</summary>
internal sealed partial class ContainerParser(
    AppKind kind,
    IEnumerable<string> imageRecords,
    IReadOnlyList<GuestService> services,
    IReadOnlyList<ListeningPort> listeningPorts
)
{
    [Limit("Docker or Podman containers per guest and engine")]
    public const int MaxContainers = 200;
    private const int MaxPorts = 80;
    private const int MaxDigests = 16;

    private readonly ILookup<string?, string> _digests = imageRecords
        .Select(ParseJson)
        .SelectMany(
            image => GetItems(GetItems(image).ElementAtOrDefault(1)),
            (image, digest) => (Id: GetText(image[0], 80), Digest: GetText(digest, 400))
        )
        .Where(image => image.Digest is not null)
        .ToLookup(image => image.Id, image => image.Digest!, StringComparer.Ordinal);

    [GeneratedRegex(@"\Av?[0-9]")]
    private static partial Regex VersionNumber { get; }

    /// <summary>Returns null if the record is not valid.</summary>
    public GuestContainer? Parse(string record)
    {
        var json = ParseJson(record);
        if (Text("id", 64) is not { } id || Text("status", 20) is not { } status)
        {
            return null;
        }

        var name = AppText.CleanName(Text("name", 200)?.TrimStart('/'));
        var image = Text("image", 300) ?? "";
        var imageId = Text("imageId", 80) ?? "";
        // Images that are built on Ubuntu inherit its version label.
        var versionLabel = Text("base", 20) == "ubuntu" ? null : Text("version", 64);
        var published = ParsePublishedPorts(GetProperty(json, "ports"));
        var listening = listeningPorts
            .Where(port => port.ContainerId == id)
            .Select(port => new AppPort(port.Protocol, port.Address.ToString(), port.Port, port.Port));
        return new(kind, id, name, image, imageId, status)
        {
            RepoDigests = [.. _digests[imageId].Take(MaxDigests)],
            Version = SelectVersion(ImageReference.Parse(image).Tag, versionLabel),
            ExitCode = Number("exitCode"),
            OutOfMemory = GetProperty(json, "oom").ValueKind is JsonValueKind.True,
            Error = Text("error", 300) is { } error ? SecretRedactor.Default.Redact(error) : null,
            RestartCount = Math.Max(0, Number("restarts")),
            RestartPolicy = Text("restartPolicy", 20),
            StartedAt = Time("startedAt"),
            FinishedAt = Time("finishedAt"),
            Health = Text("health", 20) switch
            {
                "healthy" => AppHealth.Healthy,
                "unhealthy" => AppHealth.Unhealthy,
                "starting" => AppHealth.Starting,
                _ => AppHealth.None,
            },
            Ports = [.. published.Concat(listening).Distinct().Take(MaxPorts)],
            NetworkMode = Text("networkMode", 100),
            Compose =
                Text("project", 100) is { } project && Text("service", 100) is { } service
                    ? new(
                        project,
                        service,
                        Text("configFiles", 1000)?.Split(',') ?? [],
                        Text("workingDir", 500),
                        string.Equals(Text("oneOff", 5), "true", StringComparison.OrdinalIgnoreCase)
                    )
                    {
                        EnvironmentFiles = Text("envFiles", 1000)?.Split(',') ?? [],
                    }
                    : null,
            Unit = FindUnit(name, Text("unit", 200)),
            // Swarm names a container after its task: the service, the slot and the task's ID.
            SwarmSlot = Text("swarmTask", 200) == name && name.LastIndexOf('.') is > 0 and var end ? name[..end] : null,
        };

        string? Text(string field, int maxLength) => GetText(GetProperty(json, field), maxLength);

        int Number(string field) =>
            GetProperty(json, field) is { ValueKind: JsonValueKind.Number } value && value.TryGetInt32(out var number)
                ? number
                : 0;

        // An engine reports "never" as the year 1.
        DateTimeOffset? Time(string field) =>
            DateTimeOffset.TryParse(
                Text(field, 40),
                CultureInfo.InvariantCulture,
                DateTimeStyles.AssumeUniversal,
                out var at
            )
            && at > DateTimeOffset.UnixEpoch
                ? at
                : null;
    }

    /// <summary>An image can set the label, so it counts only for a unit that is named after the container.</summary>
    private string? FindUnit(string container, string? label)
    {
        var isNamedAfter =
            label == $"{container}.service"
            || label == $"container-{container}.service"
            || $"systemd-{label}" == $"{container}.service";
        return kind is AppKind.Podman && isNamedAfter && services.Any(s => s.Name == label) ? label : null;
    }

    /// <summary>A numbered tag wins, unless the label has the same number with more parts.</summary>
    private static string? SelectVersion(string? tag, string? label)
    {
        if (tag is null || label is null)
        {
            return label ?? tag;
        }

        var isLabelMoreExact = label.TrimStart('v').StartsWith(tag.TrimStart('v'), StringComparison.Ordinal);
        return VersionNumber.IsMatch(tag) && !isLabelMoreExact ? tag : label;
    }

    /// <summary>Parses <c>[["80/tcp", [{"HostIp": "0.0.0.0", "HostPort": "8080"}]], null]</c>.</summary>
    private static IEnumerable<AppPort> ParsePublishedPorts(JsonElement ports)
    {
        foreach (var entry in GetItems(ports).Select(GetItems).Where(entry => entry.Length == 2))
        {
            if (GetText(entry[0], 16)?.Split('/') is not [var inner, ("tcp" or "udp") and var protocol])
            {
                continue;
            }

            foreach (var binding in GetItems(entry[1]))
            {
                var host = GetText(GetProperty(binding, "HostIp"), 64) ?? "0.0.0.0";
                if (
                    ParsePort(inner) is { } innerPort
                    && ParsePort(GetText(GetProperty(binding, "HostPort"), 8)) is { } port
                    && !host.Contains('%', StringComparison.Ordinal)
                    && IPAddress.TryParse(host, out var address)
                )
                {
                    yield return new(protocol, address.ToString(), port, innerPort);
                }
            }
        }
    }

    private static int? ParsePort(string? text) =>
        ushort.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var port) && port > 0 ? port : null;

    private static JsonElement ParseJson(string text)
    {
        try
        {
            return JsonElement.Parse(text);
        }
        catch (JsonException)
        {
            return default;
        }
    }

    private static JsonElement GetProperty(JsonElement json, string name) =>
        json.ValueKind is JsonValueKind.Object && json.TryGetProperty(name, out var value) ? value : default;

    private static JsonElement[] GetItems(JsonElement json) =>
        json.ValueKind is JsonValueKind.Array ? [.. json.EnumerateArray()] : [];

    private static string? GetText(JsonElement json, int maxLength)
    {
        try
        {
            return json.ValueKind is JsonValueKind.String ? AppText.Clean(json.GetString(), maxLength) : null;
        }
        catch (InvalidOperationException)
        {
            // The text has half of a surrogate pair.
            return null;
        }
    }
}
