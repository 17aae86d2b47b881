using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Assistant.Chat;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>Checks the declaration of every read against its result type, and the answer to a result with every field.</summary>
public sealed partial class ReadCatalogTests
{
    private const string Arguments = """{"guest":100,"query":"text"}""";

    /// <summary>No unit shows this number with both of its decimals and without a separator.</summary>
    private const double Measurement = 4150.32;

    public static TheoryData<string> Reads { get; } =
    [
        .. from tool in ProductCatalogue.Instance.Tools
        where tool is { OnlyReads: true, ResultSchema: not null }
        select tool.Name,
    ];

    /// <summary>An identifier in camel case or snake case, JSON, a timestamp, or the sample without a unit.</summary>
    [GeneratedRegex(
        @"\b[a-z]+[A-Z]\w*|\b[a-z]+_[a-z]+|[{}]|\d{4}-\d\d-\d\dT|4150\.32|\b(?:True|False|true|false|null)\b"
    )]
    private static partial Regex RawValue { get; }

    [Theory]
    [MemberData(nameof(Reads))]
    public void A_read_has_a_headline_and_shows_no_raw_field_or_number(string name)
    {
        var result = ResultMember.ForResult(ProductCatalogue.Instance.Find(name)!.ResultType);

        foreach (var flags in (bool[])[true, false])
        {
            var view = Assert.Single(
                ReadAnswer.Present(name, CreateItem(result, flags)!.ToJsonString(), Arguments).Views
            );

            Assert.NotEqual($"{ToolTitles.DescribeAsChoice(name)}:", view.Headline);
            Assert.DoesNotMatch(RawValue, view.Text);
            Assert.All(view.Sections.SelectMany(section => section.Columns), label =>
                Assert.DoesNotMatch(RawValue, label)
            );
        }
    }

    [Theory]
    [MemberData(nameof(Reads))]
    public void A_result_without_values_is_answered(string name) =>
        Assert.Matches(@"\A[^{}]+\z", ReadAnswer.GetText(name, "{}"));

    [Fact]
    public void An_empty_result_with_an_unread_source_does_not_claim_that_there_is_nothing()
    {
        const string result = """
            {"unread":[{"source":"pve1","reason":"Offline."}],"unavailable":[{"cluster":"lab","reason":"Offline."}]}
            """;
        var headlines =
            from tool in ProductCatalogue.Instance.Tools
            where tool is { OnlyReads: true, ResultSchema: not null }
            let type = ResultMember.ForResult(tool.ResultType)
            where (type.Find("unread") ?? type.Find("unavailable")) is { IsList: true }
            select $"{tool.Name}: {ReadAnswer.Present(tool.Name, result).Views[0].Headline}";

        Assert.NotEmpty(headlines);
        Assert.All(headlines, headline => Assert.Matches("unknown|could (not )?be read|:$", headline));
    }

    [Theory]
    [MemberData(nameof(Reads))]
    public void A_declaration_names_only_fields_and_arguments_that_exist(string name)
    {
        var tool = ProductCatalogue.Instance.Find(name)!;
        var facts = ToolFacts.Get(name);
        Assert.NotNull(facts.Headline);
        var result = Resolve(tool, ResultMember.ForResult(tool.ResultType), facts.Headline.Each ?? ".");

        Assert.All(facts.Headline.Templates, template => CheckTemplate(tool, result, template));
        foreach (var section in facts.Sections)
        {
            var row = Resolve(tool, result, section.Path);
            var hasColumns = section.Kind is ResultSectionKind.Table or ResultSectionKind.Facts;
            Assert.All(section.Templates, text =>
                CheckTemplate(tool, row, hasColumns ? ResultColumn.Parse(text).Template : text)
            );
        }
    }

    private static void CheckTemplate(Tool tool, ResultMember row, string template)
    {
        foreach (
            var placeholder in ActionPhrases.Placeholder.Matches(template).Select(match => match.Groups["name"].Value)
        )
        {
            var match = placeholder.StartsWith('?')
                ? ResultPath.Condition.Match(placeholder[1..])
                : ResultTemplates.Placeholder.Match(placeholder);
            Assert.True(match.Success, $"Invalid placeholder: {placeholder}");
            Resolve(tool, row, match.Groups["path"].Value);
        }
    }

    private static ResultMember Resolve(Tool tool, ResultMember member, string path)
    {
        if (path.StartsWith('@'))
        {
            Assert.True(tool.Schema.GetProperty("properties").TryGetProperty(path[1..], out _), $"No argument: {path}");
            return member;
        }

        foreach (var step in ResultPath.Parse(path))
        {
            Assert.True(step.TotalName is null || member.Find(step.TotalName) is not null, $"No field: {path}");
            var next = step.Name is "." ? member : member.Find(step.Name);
            Assert.True(next is not null, $"No field: {path}");
            member = next;
            foreach (
                var filter in step
                    .Filters.Where(filter => filter is not ("first" or "only"))
                    .SelectMany(filter => filter.Split(" or "))
            )
            {
                var condition = filter.Split(' ') is ["min" or "max", var measure] ? measure : filter;
                Resolve(tool, member, ResultPath.Condition.Match(condition).Groups["path"].Value);
            }
        }

        return member;
    }

    private static JsonNode? CreateValue(ResultMember member, bool flags)
    {
        var item = CreateItem(member, flags);
        if (member.IsDictionary)
        {
            return new JsonObject { ["running"] = item };
        }

        return member.IsList ? new JsonArray(item) : item;
    }

    private static JsonNode? CreateItem(ResultMember member, bool flags)
    {
        var type = member.ItemType!;
        if (member.Unit is { } unit)
        {
            return unit switch
            {
                UnitKind.GuestId => 100,
                UnitKind.Count or UnitKind.Identifier or UnitKind.Ratio => 3,
                _ => Measurement,
            };
        }

        if (type.IsEnum)
        {
            return JsonNamingPolicy.CamelCase.ConvertName(Enum.GetNames(type).MaxBy(value => value.Length)!);
        }

        if (type == typeof(bool))
        {
            return flags;
        }

        if (type == typeof(DateTimeOffset))
        {
            return Lab.Now.AddHours(-3);
        }

        var fields = member
            .Members.Select(child => KeyValuePair.Create(child.Name, CreateValue(child, flags)))
            .ToList();
        return fields.Count == 0 ? JsonValue.Create("text") : new JsonObject(fields);
    }
}
