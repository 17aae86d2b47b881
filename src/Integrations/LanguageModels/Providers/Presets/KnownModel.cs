using System.Globalization;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.LanguageModels;

internal enum KnownModelStatus
{
    /// <summary>Offered in Settings.</summary>
    Current,

    /// <summary>Still served, but not offered.</summary>
    Legacy,

    /// <summary>Only a gateway at another address may still serve the model.</summary>
    Retired,
}

/// <summary>
/// What a provider's API does not report about a model: its price in January 2027, at peak hours where it varies, and the way to turn
/// its thinking off, if that is not the provider's first. The rows are in <c>known-models.tsv</c>, each provider's default first.
/// The prices of Claude 5.6 are unconfirmed, so its rows have the highest prices of the Sonnet and Opus models that are still served.
/// </summary>
internal sealed record KnownModel(string Id, KnownModelStatus Status, Price Price, ThinkingControl? ThinkingOff)
{
    public static ILookup<string, KnownModel> ByProvider { get; } =
        EmbeddedText.ReadTable(typeof(KnownModel), "known-models.tsv").ToLookup(row => row[0], Parse);

    private static KnownModel Parse(string[] row)
    {
        var price = new Price(GetNumber(3), GetNumber(4), GetNumber(5), GetNumber(6))
        {
            LongPrompt = row[7] is "-" ? null : ((long)GetNumber(7), GetNumber(8)),
        };
        ThinkingControl? thinkingOff = row[9] is "-" ? null : Enum.Parse<ThinkingControl>(row[9]);
        return new(row[1], Enum.Parse<KnownModelStatus>(row[2]), price, thinkingOff);

        decimal GetNumber(int column) => decimal.Parse(row[column], CultureInfo.InvariantCulture);
    }
}
