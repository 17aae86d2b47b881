using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class ShortTextTests
{
    [Theory]
    [InlineData("abcdef", "abcdef", "abcdef", "abcdef", "abcdef")]
    [InlineData("abcdefgh", "abcdef", "abcdef…", "abcde…", "abc…gh")]
    [InlineData("abcde😀g", "abcde", "abcde…", "abcde…", "abc…g")]
    [InlineData("ab😀😀gh", "ab😀😀", "ab😀😀…", "ab😀…", "ab…gh")]
    public void Text_is_shortened_between_characters(
        string text,
        string cut,
        string truncated,
        string fitted,
        string withEnd
    ) =>
        Assert.Equal(
            (cut, truncated, fitted, withEnd),
            (
                ShortText.Cut(text, 6),
                ShortText.Truncate(text, 6),
                ShortText.Fit(text, 6),
                ShortText.FitKeepingEnd(text, 6)
            )
        );
}
