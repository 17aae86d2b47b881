using System.Collections.Frozen;
using System.Globalization;
using System.Text.Json;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>Copies a request's parameters to a configuration object, and writes such objects as JSON.</summary>
internal static class Sections
{
    private static readonly string[] ControlParameters = ["delete", "digest", "moveto", "pos", "rename"];

    private static readonly FrozenSet<string> NumericOptions = EndpointTable
        .SectionParameters.Split(' ')
        .Select(EndpointParameter.Parse)
        .Where(p => p.Type is PveParameterType.Boolean or PveParameterType.Integer)
        .Select(p => p.Name)
        .Append("ipversion")
        .ToFrozenSet();

    /// <summary>Requires a quorum and, if the request has a digest, an unchanged list.</summary>
    public static ConfigList Edit(this ApiCall call, ConfigList list, string errorPrefix = "")
    {
        call.Cluster.Quorum.Require(call.LocalNode);
        list.RequireDigest(call.GetOptional("digest"), errorPrefix);
        return list;
    }

    /// <summary>The options that the request sets.</summary>
    public static ConfigSection GetOptions(this ApiCall call) =>
        new(
            call.Arguments.Where(a => !ControlParameters.Contains(a.Key) && !call.Path.ContainsKey(a.Key))
                .Select(a => KeyValuePair.Create(a.Key, string.Join(ConfigSection.ValueSeparator, a.Value).Trim()))
        );

    /// <summary>Removes the options in <c>delete</c>, and then sets the request's options.</summary>
    public static ConfigSection ApplyTo(this ApiCall call, ConfigSection section)
    {
        foreach (var key in call.GetList("delete"))
        {
            section.Remove(key);
        }

        foreach (var (key, value) in call.GetOptions())
        {
            section.Set(key, value);
        }

        return section;
    }

    /// <summary>Returns Proxmox's error for the first option in <c>delete</c> that cannot be deleted, or null.</summary>
    public static string? FindDeleteError(this ApiCall call, string[] required, string[] optional) =>
        call.GetList("delete")
            .Select(key =>
                key switch
                {
                    _ when required.Contains(key) => $"unable to delete required option '{key}'",
                    _ when !optional.Contains(key) => $"no such option '{key}'",
                    _ when call.Arguments.ContainsKey(key) =>
                        $"cannot set and delete property '{key}' at the same time!",
                    _ => null,
                }
            )
            .FirstOrDefault(error => error is not null);

    public static void WriteSections(this Utf8JsonWriter json, IEnumerable<ConfigSection> sections, string digest) =>
        json.WriteObjectArray(sections, section => json.WriteOptions(section, digest));

    public static void WriteSection(this Utf8JsonWriter json, ConfigSection section, string? digest)
    {
        json.WriteStartObject();
        json.WriteOptions(section, digest);
        json.WriteEndObject();
    }

    public static void WriteOptions(this Utf8JsonWriter json, ConfigSection section, string? digest)
    {
        foreach (var (key, value) in section)
        {
            if (key is "map" or "exclude-path")
            {
                json.WritePropertyName(key);
                JsonSerializer.Serialize(json, section.GetValues(key));
            }
            else if (NumericOptions.Contains(key) && long.TryParse(value, CultureInfo.InvariantCulture, out var number))
            {
                json.WriteNumber(key, number);
            }
            else
            {
                json.WriteString(key, value);
            }
        }

        json.WriteOptionalString("digest"u8, digest);
    }
}
