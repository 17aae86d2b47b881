using Jarvis.Safety;

namespace Jarvis.Platform.Core;

/// <summary>
/// A list result: the rows, the number of omitted rows, and the sources that could not be read. Nothing may be
/// concluded about an unread source.
/// </summary>
public sealed record Rows<T>(
    IReadOnlyList<T> Items,
    [Unit(UnitKind.Count)] int NotShown,
    IReadOnlyList<UnreadSource> Unread
) : IQuotingResult
{
    /// <summary>The result in Jarvis's own words, which an API key gets in place of one that would taint it.</summary>
    internal Rows<T>? WithoutQuotes { get; init; }

    object? IStructuredResult.WithoutUntrustedText() => QuotesUntrustedText() ? WithoutQuotes : this;

    /// <summary>A row that does not implement <see cref="IQuotingResult"/> counts as untrusted, and so does any error.</summary>
    public bool QuotesUntrustedText() =>
        Unread.Count > 0 || Items.Any(item => item is not IQuotingResult row || row.QuotesUntrustedText());
}

/// <summary>A node, storage or cluster that could not be read, and the error.</summary>
/// <remarks>A cluster is given by its key, and a part of it by a path such as <c>lab/pve1</c>.</remarks>
public sealed record UnreadSource(string Source, string Reason)
{
    internal UnreadSource WithoutQuotes() => this with { Reason = "It could not be read completely." };
}
