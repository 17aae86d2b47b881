using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Extensions.AI;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>Reassembles OpenRouter's streamed <c>reasoning_details</c>, which it needs back with the results of tool calls.</summary>
internal sealed class ReasoningDetails
{
    private readonly JsonArray _blocks = [];

    public void Add(JsonElement fragments)
    {
        if (fragments.ValueKind is not JsonValueKind.Array)
        {
            return;
        }

        foreach (var element in fragments.EnumerateArray())
        {
            if (JsonNode.Parse(element.GetRawText()) is not JsonObject fragment)
            {
                continue;
            }

            if (_blocks is [.., JsonObject last] && Continues(last, fragment))
            {
                Merge(last, fragment);
            }
            else
            {
                _blocks.Add((JsonNode)fragment);
            }
        }
    }

    /// <summary>Returns the blocks so far as signed reasoning, or null if there are none.</summary>
    public TextReasoningContent? Take()
    {
        var content =
            _blocks.Count == 0 ? null : new TextReasoningContent("") { ProtectedData = _blocks.ToJsonString() };
        _blocks.Clear();
        return content;
    }

    private static bool Continues(JsonObject block, JsonObject fragment) =>
        fragment["type"]?.ToString() is "reasoning.text" or "reasoning.summary"
        && JsonNode.DeepEquals(block["type"], fragment["type"])
        && JsonNode.DeepEquals(block["index"], fragment["index"])
        && string.IsNullOrEmpty(block["signature"]?.ToString());

    private static void Merge(JsonObject block, JsonObject fragment)
    {
        foreach (var (name, value) in fragment)
        {
            if (value is not null)
            {
                block[name] = name is "text" or "summary"
                    ? JsonValue.Create($"{block[name]}{value}")
                    : value.DeepClone();
            }
        }
    }
}
