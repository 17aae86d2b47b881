using Jarvis.Safety;

namespace Jarvis.Assistant.Investigation;

/// <summary>Checks a model's quotations against the sources that it was given.</summary>
internal static class ClaimVerifier
{
    /// <summary>A shorter fragment, such as "error", occurs almost anywhere. A whole line may be shorter.</summary>
    private const int MinQuoteLength = 8;
    private const int MaxLineLength = 500;
    private const int ContextLength = 100;

    /// <summary>A claim is verified if each quoted line occurs in the cited source. Only spacing may differ.</summary>
    public static InvestigationClaim Verify(DraftClaim claim, IReadOnlyDictionary<string, string> sources)
    {
        if (claim.Source is null || !sources.TryGetValue(claim.Source, out var text))
        {
            return new(claim.Text, ClaimStatus.NoSource, null, claim.Quote);
        }

        var source = claim.Source.ToUpperInvariant();
        var quotedLines = SplitLines(claim.Quote ?? "");
        if (quotedLines.Count == 0)
        {
            return new(claim.Text, ClaimStatus.NoSource, source, null);
        }

        var sourceLines = SplitLines(text);
        var found = quotedLines.ConvertAll(quoted => FindLine(quoted, sourceLines));
        return found.Contains(null)
            ? new(claim.Text, ClaimStatus.QuoteNotFound, source, claim.Quote)
            : new(claim.Text, ClaimStatus.Verified, source, string.Join('\n', found.Distinct()));
    }

    /// <summary>Confidence is low without a verified claim, and at most medium if any claim is unverified.</summary>
    public static InvestigationConfidence LimitConfidence(
        InvestigationConfidence stated,
        IReadOnlyList<InvestigationClaim> claims
    )
    {
        var verified = claims.Count(claim => claim.Status is ClaimStatus.Verified);
        if (verified == 0)
        {
            return InvestigationConfidence.Low;
        }

        return verified < claims.Count && stated is InvestigationConfidence.High
            ? InvestigationConfidence.Medium
            : stated;
    }

    // Returns the source's line and not the fragment, so that a quotation cannot drop a "not".
    private static string? FindLine(string quoted, List<string> lines)
    {
        if (quoted.Length < MinQuoteLength)
        {
            return lines.Find(line => line == quoted);
        }

        if (lines.Find(line => line.Contains(quoted, StringComparison.Ordinal)) is not { } match)
        {
            return null;
        }

        var start = match.Length > MaxLineLength ? match.IndexOf(quoted, StringComparison.Ordinal) - ContextLength : 0;
        return PlainText.Shown(start > 0 ? $"…{match[start..]}" : match, MaxLineLength);
    }

    private static List<string> SplitLines(string text) =>
        [
            .. PlainText
                .Stripped(text)
                .Split('\n')
                .Select(line => string.Join(' ', line.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries)))
                .Where(line => line.Length > 0),
        ];
}
