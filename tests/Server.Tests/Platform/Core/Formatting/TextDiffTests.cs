using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class TextDiffTests
{
    [Fact]
    public void A_changed_line_is_removed_and_added_with_its_line_numbers()
    {
        var diff = TextDiff.Create("cores: 2\nmemory: 2048\n", "cores: 2\nmemory: 4096\n");

        DiffLine[] expected =
        [
            new(DiffLineKind.Unchanged, 1, 1, "cores: 2"),
            new(DiffLineKind.Removed, 2, null, "memory: 2048"),
            new(DiffLineKind.Added, null, 2, "memory: 4096"),
        ];
        Assert.Equal(expected, Assert.Single(diff.Hunks).Lines);
        Assert.Equal((1, 1), (diff.Added, diff.Removed));
    }

    [Fact]
    public void Distant_changes_get_their_own_hunks_with_three_lines_of_context()
    {
        var before = string.Join('\n', Enumerable.Range(1, 30));
        var after = string.Join('\n', Enumerable.Range(1, 30).Where(number => number is not (5 or 25)));

        var diff = TextDiff.Create(before, after);

        Assert.Equal(
            ["2 3 4 5 6 7 8", "22 23 24 25 26 27 28"],
            diff.Hunks.Select(hunk => string.Join(' ', hunk.Lines.Select(line => line.Text)))
        );
    }

    [Theory]
    [InlineData(null, "a\nb\n", 2, 0)]
    [InlineData("a\nb\n", null, 0, 2)]
    [InlineData("a\r\nb\r\n", "a\nb", 0, 0)]
    [InlineData("a", "\ta", 1, 1)]
    public void Lines_are_counted(string? before, string? after, int added, int removed)
    {
        var diff = TextDiff.Create(before, after);

        Assert.Equal((added, removed), (diff.Added, diff.Removed));
    }

    [Fact]
    public void Texts_above_the_limit_are_reported_as_too_large_only_if_they_differ()
    {
        var large = string.Join('\n', Enumerable.Range(0, TextDiff.MaxLines + 1));

        Assert.True(TextDiff.Create(large, "a").TooLarge);
        Assert.False(TextDiff.Create(large, large).TooLarge);
    }
}
