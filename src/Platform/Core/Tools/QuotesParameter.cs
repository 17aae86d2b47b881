namespace Jarvis.Platform.Core;

/// <summary>
/// The argument <c>quotes</c> of a read that an API key gets in Jarvis's own words by default, so that it does not taint the
/// key. Other callers always get the whole result.
/// </summary>
internal static class QuotesParameter
{
    public const string Description = "for API keys: also quote logs and errors";
}
