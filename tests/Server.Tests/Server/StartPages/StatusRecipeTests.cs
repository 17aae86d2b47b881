using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Power;
using Jarvis.Server.StartPages;
using Jarvis.Server.Tests.Assistant.Chat;
using YamlDotNet.RepresentationModel;

namespace Jarvis.Server.Tests.Server.StartPages;

/// <summary>Keeps the manual's field table and recipes in step with the endpoint.</summary>
public sealed partial class StatusRecipeTests
{
    private static readonly Dictionary<string, Type> Fields = typeof(StatusSummary)
        .GetProperties()
        .ToDictionary(
            p => JsonNamingPolicy.CamelCase.ConvertName(p.Name),
            p => Nullable.GetUnderlyingType(p.PropertyType) ?? p.PropertyType
        );

    [Fact]
    public void The_table_lists_every_field_and_value()
    {
        var rows = ReadSection("Fields")
            .Split('\n')
            .Where(line => line.StartsWith("| `", StringComparison.Ordinal))
            .ToList();
        var values = Enum.GetNames<HealthLevel>()
            .Concat(Enum.GetNames<UpsState>())
            .Select(JsonNamingPolicy.CamelCase.ConvertName);

        Assert.Equal(Fields.Keys.Order(), rows.SelectMany(row => Capture(Code, row.Split('|')[1])).Order());
        Assert.All(values, value => Assert.Contains($"`{value}`", string.Concat(rows), StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("Homepage")]
    [InlineData("Glance")]
    [InlineData("Home Assistant")]
    public void A_recipe_reads_existing_fields_and_sends_the_key_in_a_header(string product)
    {
        var recipe = ReadRecipe(product);
        var used = Capture(FieldUse, recipe);

        Assert.NotEmpty(ListMappings(recipe));
        Assert.Contains("health", used);
        Assert.Empty(used.Except(Fields.Keys));
        Assert.Matches(@"https://[\d.:]+/api/status\n", recipe);
        Assert.Contains("Authorization", recipe, StringComparison.Ordinal);
    }

    /// <summary>Homepage's formats show null as 0 or NaN.</summary>
    [Fact]
    public void Homepage_replaces_null_and_formats_no_value()
    {
        var mappings = ListMappings(ReadRecipe("Homepage")).Where(mapping => mapping.Children.ContainsKey("field"));

        Assert.All(mappings.Where(mapping => $"{mapping["field"]}" is not "health"), mapping =>
        {
            Assert.Equal("null", $"{mapping["remap"][0]["value"]}");
            Assert.False(mapping.Children.ContainsKey("format") || mapping.Children.ContainsKey("scale"));
        });
    }

    /// <summary>Glance's Int and Float return 0 for null.</summary>
    [Fact]
    public void Glance_reads_every_value_as_text() => Assert.DoesNotMatch(@"\.(Int|Float) ", ReadRecipe("Glance"));

    [Fact]
    public void A_Home_Assistant_sensor_is_unavailable_without_its_value()
    {
        var sensors = ListMappings(ReadRecipe("Home Assistant"))
            .Where(mapping => mapping.Children.ContainsKey("value_template"))
            .ToList();

        Assert.NotEmpty(sensors);
        Assert.All(sensors, sensor =>
        {
            var field = Assert.Single(Capture(FieldUse, $"{sensor["value_template"]}"));
            var type = Fields[field].IsEnum ? "string" : "number";
            Assert.Equal(
                $"{{{{ value_json is defined and value_json.{field} is {type} }}}}",
                $"{sensor["availability"]}"
            );
        });
    }

    private static string ReadSection(string heading) =>
        File.ReadAllText(Path.Combine(TestEncoderModel.FindRepositoryRoot(), "docs/guide/integrations.md"))
            .Split("\n## ")
            .Single(section => section.StartsWith($"{heading}\n", StringComparison.Ordinal));

    private static string ReadRecipe(string product) => ReadSection(product).Split("```yaml\n")[1].Split("```")[0];

    private static List<YamlMappingNode> ListMappings(string yaml)
    {
        var stream = new YamlStream();
        using var reader = new StringReader(yaml);
        stream.Load(reader);
        return [.. stream.Documents.Single().AllNodes.OfType<YamlMappingNode>()];
    }

    private static List<string> Capture(Regex pattern, string text) =>
        [.. pattern.Matches(text).Select(match => match.Groups["name"].Value)];

    [GeneratedRegex(@"`(?<name>\w+)`")]
    private static partial Regex Code { get; }

    [GeneratedRegex(@"(field: |value_json\.|json_attributes: \[|\$status\.String "")(?<name>\w+)")]
    private static partial Regex FieldUse { get; }
}
