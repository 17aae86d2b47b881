using System.Diagnostics;
using System.Text.RegularExpressions;

namespace Jarvis.Architecture;

/// <summary>
/// Checks the mutation patches, each of which removes one check from the safety gate. <c>test.sh --long</c> verifies
/// that the tests catch each one.
/// </summary>
public sealed partial class PatchTests
{
    private const int MinPatchCount = 30;

    private static IReadOnlyList<string> Patches { get; } =
    [.. Repository.Files("tests/Safety.Tests/Patches", ".patch")];

    [Fact]
    public void Each_patch_names_the_removed_check_and_the_tests_that_catch_it()
    {
        Assert.InRange(Patches.Count, MinPatchCount, int.MaxValue);
        var classes = Repository
            .Files("tests/Safety.Tests", "Tests.cs")
            .Select(Path.GetFileNameWithoutExtension)
            .ToHashSet();
        Expect.None(
            from patch in Patches
            let header = HeaderPattern.Match(Repository.Lines(patch)[0])
            where !header.Success || !header.Groups["class"].Captures.All(c => classes.Contains(c.Value))
            select $"{patch}: {Repository.Lines(patch)[0]}"
        );
    }

    [Fact]
    public async Task Each_patch_still_applies()
    {
        using var check = Process.Start(
            new ProcessStartInfo("bash", [Repository.FullPath("tests/patches.sh"), "--check"])
            {
                RedirectStandardOutput = true,
            }
        )!;
        var output = await check
            .StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken)
            .WaitAsync(TestTimeout.Hang, TestContext.Current.CancellationToken);
        Assert.Equal($"{Patches.Count} apply, 0 do not\n", output);
    }

    [GeneratedRegex(@"\ARemoves .+\. Breaks (?:[A-J][0-9]{2}(?:, )?)+\. Caught by (?:(?<class>[A-Za-z]+)\x20?)+\.\z")]
    private static partial Regex HeaderPattern { get; }
}
