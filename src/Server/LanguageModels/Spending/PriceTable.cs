using Jarvis.Server.LanguageModels.Providers;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.LanguageModels.Spending;

/// <summary>The rows of <c>Agent:Prices</c>.</summary>
internal sealed class ConfiguredPrices
{
    public List<PriceOptions> Prices { get; } = [];
}

/// <summary>Looks up the configured model prices that apply today.</summary>
internal sealed class PriceTable(IOptions<ConfiguredPrices> rows, TimeProvider time)
{
    /// <summary>Returns the configured price that is in effect for a model, or null.</summary>
    /// <param name="model">The model id.</param>
    /// <param name="cacheReadFactor">Applied to the input price if the row has no cache read price.</param>
    /// <param name="cacheWriteFactor">Applied to the input price if the row has no cache write price.</param>
    public Price? Find(string model, decimal cacheReadFactor = 1, decimal cacheWriteFactor = 1)
    {
        var today = DateOnly.FromDateTime(time.GetUtcNow().UtcDateTime);
        var row = rows
            .Value.Prices.Where(p => p.Model == model && (p.From ?? DateOnly.MinValue) <= today)
            .MaxBy(p => p.From ?? DateOnly.MinValue);
        return row is null
            ? null
            : new(
                row.InputPerMillion,
                row.OutputPerMillion,
                row.CacheReadPerMillion ?? row.InputPerMillion * cacheReadFactor,
                row.CacheWritePerMillion ?? row.InputPerMillion * cacheWriteFactor
            );
    }
}
