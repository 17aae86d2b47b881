using Microsoft.Extensions.Options;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>The rows of <c>Agent:Prices</c>.</summary>
internal sealed class ConfiguredPrices
{
    public List<PriceOptions> Prices { get; } = [];
}

/// <summary>Looks up the model prices that apply today.</summary>
internal sealed class PriceTable(IOptions<ConfiguredPrices> rows, TimeProvider time)
{
    /// <summary>Returns the price in <c>Agent:Prices</c>, or else the entered one, or else the built-in one, or null.</summary>
    public Price? Find(ModelSettings model, ProviderPreset preset)
    {
        var known = preset.FindModel(model.Model)?.Price;
        var today = DateOnly.FromDateTime(time.GetUtcNow().UtcDateTime);
        var row = rows
            .Value.Prices.Where(p => p.Model == model.Model && (p.From ?? DateOnly.MinValue) <= today)
            .MaxBy(p => p.From ?? DateOnly.MinValue);
        if (row is not null)
        {
            return Create(row.InputPerMillion, row.OutputPerMillion, row.CacheReadPerMillion, row.CacheWritePerMillion);
        }

        if (model.InputPerMillion is null && model.OutputPerMillion is null)
        {
            return known;
        }

        return Create(
            model.InputPerMillion ?? known?.Input ?? 0,
            model.OutputPerMillion ?? known?.Output ?? 0,
            model.CacheReadPerMillion,
            null
        );

        Price Create(decimal input, decimal output, decimal? cacheRead, decimal? cacheWrite) =>
            new(
                input,
                output,
                cacheRead ?? input * preset.CacheReadFactor,
                cacheWrite ?? input * preset.CacheWriteFactor
            )
            {
                // The surcharge for a long prompt cannot be entered.
                LongPrompt = input + output > 0 ? known?.LongPrompt : null,
            };
    }
}
