using System.Globalization;
using System.Text.Json;
using static Jarvis.Integrations.LanguageModels.ProviderJson;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>What Ollama's <c>/api/show</c> reports about a model.</summary>
internal sealed record OllamaModel(float Temperature, float TopP, bool IsTextOnly)
{
    private const float DefaultTemperature = 0.8f;
    private const float DefaultTopP = 0.9f;

    /// <summary>A missing sampling parameter gets the value that Ollama's own API uses.</summary>
    public static OllamaModel Parse(JsonElement details)
    {
        var parameters = (GetText(details, "parameters"u8) ?? "").Split('\n');
        var capabilities = GetField(details, "capabilities"u8);
        var isTextOnly =
            capabilities.ValueKind is JsonValueKind.Array
            && !capabilities.EnumerateArray().Any(capability => $"{capability}" is "vision");
        return new(
            FindParameter("temperature") ?? DefaultTemperature,
            FindParameter("top_p") ?? DefaultTopP,
            isTextOnly
        );

        float? FindParameter(string name)
        {
            var line = Array.Find(parameters, text => text.StartsWith($"{name} ", StringComparison.Ordinal));
            return float.TryParse(line?[name.Length..], CultureInfo.InvariantCulture, out var value) ? value : null;
        }
    }
}
