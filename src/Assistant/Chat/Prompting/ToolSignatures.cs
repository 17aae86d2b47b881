using System.Text.Json;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>Describes undeclared tools to a model as text, which is far shorter than a JSON schema. An asterisk marks a required argument.</summary>
internal static class ToolSignatures
{
    private const int MaxOptionalNames = 5;
    private const int MaxOptionalArguments = 10;
    private const int MaxInlineChoices = 6;

    private sealed record Argument(string Label, bool IsRequired, JsonElement Schema);

    /// <summary>Returns <c>name(a*, b, …)</c>, with every required argument and the first optional ones.</summary>
    public static string ListNames(Tool tool) => Format(tool, MaxOptionalNames, argument => argument.Label);

    /// <summary>Like <see cref="ListNames"/>, and also shows lists, objects and short enumerations.</summary>
    public static string ListShapes(Tool tool) =>
        Format(tool, MaxOptionalArguments, argument => argument.Label + DescribeShape(argument.Schema));

    /// <summary>Returns the tool's tier and description, followed by one line for each argument.</summary>
    public static string Describe(Tool tool)
    {
        var heading = $"{tool.Name} [{tool.Tier.ToString().ToUpperInvariant()}]: {tool.Description}";
        return string.Join('\n', DescribeArguments(CompactSchema.Create(tool.Schema), "").Prepend(heading));
    }

    private static string Format(Tool tool, int maxOptional, Func<Argument, string> format)
    {
        var byRequired = GetArguments(tool.Schema)
            .Where(argument => argument.Label is not "cluster")
            .ToLookup(argument => argument.IsRequired, format);
        var shown = byRequired[true].Concat(byRequired[false].Take(maxOptional));
        return $"{tool.Name}({string.Join(", ", byRequired[false].Count() > maxOptional ? shown.Append("…") : shown)})";
    }

    private static string DescribeShape(JsonElement schema)
    {
        if (schema.ReadRows("enum") is { Count: > 0 and <= MaxInlineChoices } choices)
        {
            return $"={string.Join('|', choices)}";
        }

        return schema.ReadString("type") switch
        {
            "array" => "[]",
            "object" => $"{{{string.Join(", ", GetArguments(schema).Select(member => member.Label))}}}",
            _ => "",
        };
    }

    private static IEnumerable<string> DescribeArguments(JsonElement schema, string indent)
    {
        foreach (var (label, _, argument) in GetArguments(schema))
        {
            var type = DescribeType(argument);
            if (argument.ReadElement("default") is { } value)
            {
                type += $", default {value.GetRawText()}";
            }

            var description = argument.ReadString("description") is { } text ? $": {text}" : "";
            yield return type is "string"
                ? $"{indent}- {label}{description}"
                : $"{indent}- {label} ({type}){description}";
            foreach (var line in DescribeArguments(argument.ReadElement("items") ?? argument, $"{indent}  "))
            {
                yield return line;
            }
        }
    }

    private static string DescribeType(JsonElement schema)
    {
        if (schema.ReadRows("enum") is { Count: > 0 } choices)
        {
            return string.Join('|', choices);
        }

        if (schema.ReadElement("items") is { } item)
        {
            var maxItems = schema.ReadString("maxItems") is { } count ? $"up to {count} " : "";
            return $"list of {maxItems}{DescribeType(item)}";
        }

        var minimum = schema.ReadString("minimum") is { } min ? $" from {min}" : "";
        var maximum = schema.ReadString("maximum") is { } max ? $" to {max}" : "";
        return $"{schema.ReadString("type") ?? "string"}{minimum}{maximum}";
    }

    private static IEnumerable<Argument> GetArguments(JsonElement schema)
    {
        if (schema.ReadElement("properties") is not { } properties)
        {
            yield break;
        }

        foreach (var property in properties.EnumerateObject())
        {
            var isRequired = schema.ReadRows("required").Any(name => name.ValueEquals(property.Name));
            yield return new(isRequired ? $"{property.Name}*" : property.Name, isRequired, property.Value);
        }
    }
}
