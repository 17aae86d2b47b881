using System.Text.Json.Nodes;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>Reads numbers, sizes and durations for numeric parameters. A parameter's name gives its unit.</summary>
/// <param name="request">The message.</param>
/// <param name="used">The indexes of the tokens that are already arguments. Each value that is read is added.</param>
internal sealed class QuantityReader(MatchRequest request, HashSet<int> used)
{
    /// <summary>The most words between a number and the word that says what it counts: "16 GB of memory".</summary>
    private const int MaxLabelDistance = 3;

    /// <summary>Reads a value next to a word of the parameter's name: "4 cores", "VLAN 20", "8 GB of RAM".</summary>
    public JsonNode? FindLabelled(ToolParameter parameter)
    {
        var tokens = request.Tokens;
        var stems = parameter.Label.Split(' ').Select(CapabilityVocabulary.Stem).ToList();
        var labels = request.Mark($"value.{parameter.Words[0]}");
        labels.UnionWith(
            tokens.Index().Where(t => stems.Contains(CapabilityVocabulary.Stem(t.Item.Text))).Select(t => t.Index)
        );
        var isSize = GetUnitBytes(parameter) is not null;
        var nearest =
            from index in Enumerable.Range(0, tokens.Count).Except(request.Mark("time"))
            from label in labels
            let distance = label - index
            where
                isSize
                    ? distance is >= -2 and <= MaxLabelDistance
                    : Math.Abs(distance) == 1 || distance == -2 && tokens[index - 1].Text is "to"
            orderby distance < 0, Math.Abs(distance)
            select index;
        return GetUnit(parameter) is null ? ReadFirst(parameter, nearest) : null;
    }

    /// <summary>Reads a size or a duration that only its unit connects to the parameter.</summary>
    public JsonNode? FindByUnit(ToolParameter parameter)
    {
        if (GetUnitBytes(parameter) is not null)
        {
            var isMain = parameter.IsRequired || parameter.Words[0] is "memory";
            return isMain ? ReadFirst(parameter, Enumerable.Range(0, request.Tokens.Count)) : null;
        }

        if (GetUnit(parameter) is not { } unit)
        {
            return null;
        }

        var words = request.Message.Corrected.Words;
        var period = new PeriodReader(words);
        var duration = period.GetDuration()
            ?? new PeriodReader([.. words.Select(w => w is "a" or "an" ? "1" : w)]).GetDuration();
        // A required duration is what "for 2 hours" means. "In 2 hours" remains a time that the tool would ignore.
        if (parameter.IsRequired && duration is not null)
        {
            used.UnionWith(request.Mark("match.duration"));
        }

        duration ??= parameter.IsRequired ? null : request.Now - period.GetStart(request.Now);
        var maximum = parameter.Item.ReadNumber("maximum") ?? int.MaxValue;
        return duration > TimeSpan.Zero ? (long)Math.Min(Math.Ceiling(duration.Value / unit), maximum) : null;
    }

    /// <summary>Reads a bare number for a required parameter.</summary>
    public JsonNode? FindUnlabelled(ToolParameter parameter)
    {
        var tokens = request.Tokens;
        var bare = Enumerable
            .Range(0, tokens.Count)
            .Where(i => tokens[i].Text is not "one" && !Vocabulary.IsUnit(tokens.ElementAtOrDefault(i + 1)?.Text ?? ""))
            .Except(request.Mark("time"));
        return parameter.IsRequired && GetUnit(parameter) is null ? ReadFirst(parameter, bare) : null;
    }

    private static double? GetUnitBytes(ToolParameter parameter) =>
        parameter.Words[^1] switch
        {
            "mib" => 1L << 20,
            "gib" => 1L << 30,
            _ => null,
        };

    private static TimeSpan? GetUnit(ToolParameter parameter) =>
        parameter.Words[^1] switch
        {
            "minutes" => TimeSpan.FromMinutes(1),
            "hours" => TimeSpan.FromHours(1),
            "days" => TimeSpan.FromDays(1),
            _ => null,
        };

    private JsonNode? ReadFirst(ToolParameter parameter, IEnumerable<int> indexes)
    {
        var tokens = request.Tokens;

        // "To 100 GB" is not an amount to add, and "by 2 GB" is not a new size.
        var wrongPreposition = parameter.Words[0] is "add" ? "to" : "by";
        foreach (
            var index in indexes.Where(i =>
                !used.Contains(i)
                && tokens[i].Name is null
                && tokens.ElementAtOrDefault(i - 1)?.Text != wrongPreposition
            )
        )
        {
            var size = QuantityParser.ParseSize([.. tokens.Skip(index).Take(2).Select(t => t.Text)]);
            var bytes = size?.At is 0 ? size?.Bytes : null;
            var number = bytes is null ? QuantityParser.ParseNumber(tokens[index].Text) : null;
            var value = GetUnitBytes(parameter) is { } unit ? bytes / unit : number;
            if (
                value is not { } amount
                || amount < parameter.Item.ReadNumber("minimum")
                || amount > (parameter.Item.ReadNumber("maximum") ?? long.MaxValue)
            )
            {
                continue;
            }

            used.Add(index);
            return parameter.Type is "integer" ? (JsonNode)(long)Math.Ceiling(amount) : (JsonNode)amount;
        }

        return null;
    }
}
