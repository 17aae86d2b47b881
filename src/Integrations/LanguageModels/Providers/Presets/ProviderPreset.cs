using System.Globalization;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.LanguageModels;

internal enum ModelApi
{
    ChatCompletions,
    Messages,
    Responses,
    Gemini,
}

/// <summary>How a provider is called. The rows are in <c>provider-presets.tsv</c>, with the general one last.</summary>
/// <param name="Id">The value of <c>provider</c> in the settings.</param>
/// <param name="Label">The provider's name in the form.</param>
/// <param name="Name">The default name of its models.</param>
/// <param name="Api">The API that Jarvis uses.</param>
/// <param name="Address">The default address.</param>
/// <param name="KeyPage">The page on which a user creates an API key. Null for a self-hosted server.</param>
/// <param name="ContextTokens">The default context size. A larger one makes long conversations cost more.</param>
/// <param name="ThinkingOff">The parameters that turn thinking off, in the order in which they are tried.</param>
/// <param name="CacheReadFactor">Applied to an entered input price.</param>
/// <param name="CacheWriteFactor">Applied to an entered input price.</param>
/// <param name="CachedOnRequest">The prefix of the models whose prompt is cached only if the request asks for it.</param>
internal sealed record ProviderPreset(
    string Id,
    string Label,
    string? Name,
    ModelApi Api,
    Uri? Address,
    Uri? KeyPage,
    int ContextTokens,
    IReadOnlyList<ThinkingControl> ThinkingOff,
    decimal CacheReadFactor,
    decimal CacheWriteFactor,
    string? CachedOnRequest
)
{
    public static IReadOnlyList<ProviderPreset> All { get; } =
    [.. EmbeddedText.ReadTable(typeof(ProviderPreset), "provider-presets.tsv").Select(Parse)];

    public static ProviderPreset Anthropic { get; } = All.Single(preset => preset.Kind is ModelKind.Claude);

    public ModelKind Kind => Api is ModelApi.Messages ? ModelKind.Claude : ModelKind.OpenAi;

    public bool IsHosted => KeyPage is not null;

    /// <summary>The default comes first.</summary>
    public IEnumerable<KnownModel> CurrentModels =>
        KnownModel.ByProvider[Id].Where(model => model.Status is KnownModelStatus.Current);

    /// <summary>A hosted provider is recognized by its address, whichever preset was chosen.</summary>
    public static ProviderPreset Resolve(ModelKind kind, string? id, Uri? address)
    {
        var candidates = All.Where(preset => preset.Kind == kind).ToList();
        return candidates.Find(preset => preset.IsHosted && preset.Address?.Host == address?.Host)
            ?? candidates.Find(preset => preset.Id == id)
            ?? candidates[^1];
    }

    /// <summary>Returns the problem with the ID of a preset, or null.</summary>
    public static string? Validate(ModelKind kind, string? id)
    {
        var ids = All.Where(preset => preset.Kind == kind).Select(preset => preset.Id).ToList();
        return string.IsNullOrEmpty(id) || ids.Contains(id) ? null : $"it must be one of {string.Join(", ", ids)}.";
    }

    /// <summary>Finds a model by its alias, its dated ID or its resource name at Google.</summary>
    public KnownModel? FindModel(string id) =>
        KnownModel
            .ByProvider[Id]
            .FirstOrDefault(model =>
                id == model.Id
                || id == $"models/{model.Id}"
                || id.StartsWith($"{model.Id}-20", StringComparison.Ordinal)
            );

    private static ProviderPreset Parse(string[] row) =>
        new(
            row[0],
            row[1],
            row[2] is "-" ? null : row[2],
            Enum.Parse<ModelApi>(row[3]),
            row[4] is "-" ? null : new(row[4]),
            row[5] is "-" ? null : new(row[5]),
            int.Parse(row[6], CultureInfo.InvariantCulture),
            [.. row[7].Split(' ').Select(Enum.Parse<ThinkingControl>), ThinkingControl.ModelDefault],
            decimal.Parse(row[8], CultureInfo.InvariantCulture),
            decimal.Parse(row[9], CultureInfo.InvariantCulture),
            row[10] is "-" ? null : row[10]
        );
}
