using System.Globalization;
using System.Reflection;
using System.Text;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Jarvis.Platform.Core;

namespace Jarvis.Architecture;

public sealed class ConfigurationPageTests
{
    private static readonly IReadOnlyList<SettingsClass> Classes = SettingsClass.Discover(ServerAssemblies.All);

    [Fact]
    public void The_page_matches_the_options_classes() =>
        Golden.Matches("../../docs/reference/configuration.md", ConfigurationPage.Render(Classes));

    [Fact]
    public void Every_setting_has_a_description() =>
        Assert.Empty(
            from settings in Classes
            from name in SettingsClass
                .GetSettings(settings.Type)
                .Select(p => $"P:{p.DeclaringType!.FullName}.{p.Name}")
                .Append($"T:{settings.Type.FullName}")
            where ConfigurationPage.GetSummary(name).Length == 0
            select name
        );
}

/// <summary>Generates the configuration reference from the options classes.</summary>
internal static partial class ConfigurationPage
{
    private const string Introduction = """
        # Configuration

        Generated from the options classes by `make gen`. Do not edit.

        ## Sources

        Jarvis reads its settings once, at start. A later source overrides an earlier one:

        | Source | Example |
        |---|---|
        | `appsettings.json` beside the executable, then beside a checkout's `./jarvis` script | `{ "Server": { "Port": 5443 } }` |
        | The JSON file named by `--config FILE`, or else by `JARVIS_CONFIG`. Without either, the installed package reads `/etc/jarvis/jarvis.json`. | The same keys |
        | Environment variables, with two underscores for each colon | `Jarvis__Server__Port=5443` |
        | Flags. `--port`, `--data` and `--web` are short for `Server:Port`, `Data:Folder` and `Web:Root`. | `--Server:Port 5443` |

        Every command reads the same sources, and `jarvis doctor` lists the files that it read. An upgrade replaces the
        `appsettings.json` beside the executable, so keep your settings in one of the other files. Relative paths start at the
        working directory. `JARVIS_ADMIN_PASSWORD_FILE` names the file with the administrator's password and overrides
        `Auth:AdminPasswordFile`. `./run.sh` always passes the address, port and data folder as flags.

        ```jsonc
        {
          // Comments and trailing commas are allowed.
          "Data": { "Folder": "/var/lib/jarvis/data" },
          "Safety": { "ProtectedGuests": [100, "nas"], "ApprovalMinutes": "10m" },
        }
        ```

        A file can be UTF-8, or UTF-16 with a byte order mark. It can have any line endings and at most 1 MiB. A `null` value is the same as a missing key.

        ## Values

        - White space and one pair of quotes around a value are removed.
        - A list is a JSON array, one value with commas (`Jarvis__Safety__ProtectedGuests=100,102`), or one key per item,
          counted from 0 (`Server:AllowedHosts:0`). A value with commas replaces the whole list of earlier sources. An array
          or a numbered key replaces only the items at the same positions. An empty list changes nothing.
        - The lists under `Safety`, and `Files:Closed`, add up: no source removes the protections of another.
        - A key that ends in `Seconds`, `Minutes`, `Hours` or `Days` also takes a duration with units, such as `30s`, `5m`,
          `1h30m`, `7d` or `2w`. The duration is converted to the key's unit and must be in the key's range.

        ## Errors and warnings

        | Problem | Result |
        |---|---|
        | A file is invalid, empty or unreadable, or a named file is missing | Every command prints the file, the cause and the line of a syntax error, and exits with 78. |
        | A value cannot be used | The server prints the key and the allowed values, and exits with 78. `doctor` prints the same and exits with 1. |
        | An unknown key under `Safety`, or one that resembles a protection, such as `JARVIS_SAFETY_PROTECTEDGUESTS` | The same, with the most similar key |
        | Any other unknown key, section or variable | A warning with the most similar key |
        | A protected guest, node, storage, pool or tag matches nothing in the connected clusters | A warning. The rule still applies as soon as something matches it. |

        Warnings appear in the log, in `doctor`, and for administrators in the dashboard (`GET /api/configuration/warnings`).
        `doctor` compares only the protections of the configuration, and only with real clusters. The server also checks the
        rules under Settings → Safety. Protected services are not compared with the nodes.

        """;

    private static readonly ILookup<string?, XElement> Documentation = ServerAssemblies
        .All.SelectMany(assembly =>
            XDocument.Load(Path.ChangeExtension(assembly.Location, ".xml")).Descendants("member")
        )
        .ToLookup(member => member.Attribute("name")?.Value);

    public static string Render(IEnumerable<SettingsClass> classes)
    {
        var page = new StringBuilder(Introduction);
        foreach (var settings in classes)
        {
            page.Append(
                CultureInfo.InvariantCulture,
                $"\n## {settings.Section}\n\n{GetSummary($"T:{settings.Type.FullName}")}\n\n"
            );
            page.Append("| Key | Default | Allowed values | Description |\n|---|---|---|---|\n");
            var defaults = Activator.CreateInstance(settings.Type)!;
            foreach (var property in SettingsClass.GetSettings(settings.Type))
            {
                var key = $"{settings.Section}{(settings.Many ? ":0" : "")}:{property.Name}";
                var description = GetSummary($"P:{property.DeclaringType!.FullName}.{property.Name}");
                page.Append(
                    CultureInfo.InvariantCulture,
                    $"| `{key}` | {FormatDefault(property, defaults)} | {EscapeCell(SettingTypes.DescribeAllowedValues(property))} | {EscapeCell(description)} |\n"
                );
            }
        }

        return page.ToString();
    }

    public static string GetSummary(string member)
    {
        if (Documentation[member].FirstOrDefault()?.Element("summary") is not { } original)
        {
            return "";
        }

        var summary = new XElement(original);
        foreach (var code in summary.Descendants("c").ToList())
        {
            code.ReplaceWith($"`{code.Value}`");
        }

        foreach (var see in summary.Descendants().ToList())
        {
            see.ReplaceWith($"`{see.Attribute("cref")?.Value.Split('.')[^1] ?? see.Value}`");
        }

        return Whitespace().Replace(summary.Value, " ").Trim();
    }

    private static string FormatDefault(PropertyInfo property, object defaults) =>
        property.GetValue(defaults) switch
        {
            null or "" => "–",
            bool value => value ? "`true`" : "`false`",
            System.Collections.IEnumerable list and not string => list.Cast<object>().Any()
                ? $"`{string.Join(", ", list.Cast<object>())}`"
                : "–",
            IFormattable value => $"`{value.ToString(null, CultureInfo.InvariantCulture)}`",
            var value => $"`{value}`",
        };

    private static string EscapeCell(string text) => text.Replace("|", "\\|", StringComparison.Ordinal);

    [GeneratedRegex(@"\s+")]
    private static partial Regex Whitespace();
}
