using System.Runtime.CompilerServices;

namespace Jarvis.Server.Tests.Compatibility.Api;

/// <summary>
/// An append-only file of promised <see cref="SurfaceEntry"/> lines. It is deliberately not a golden file:
/// <c>UPDATE_GOLDEN</c> has no effect, and nothing here can delete or rewrite a line.
/// </summary>
internal sealed class SurfaceRecording(string file)
{
    public static SurfaceRecording Named(string name, [CallerFilePath] string callerFile = "") =>
        new(Path.Combine(Path.GetDirectoryName(callerFile)!, "Recorded", $"{name}.tsv"));

    public IReadOnlyList<SurfaceEntry> Read() =>
        [.. File.ReadLines(file).Where(line => line.Length > 0 && line[0] != '#').Select(SurfaceEntry.Parse)];

    /// <summary>Fails on a breaking change. With <c>RECORD_API=1</c>, also appends the additions.</summary>
    public void Verify(IEnumerable<SurfaceEntry> current) =>
        Verify(current, append: Environment.GetEnvironmentVariable("RECORD_API") == "1");

    public void Verify(IEnumerable<SurfaceEntry> current, bool append)
    {
        var entries = current.ToList();
        var recorded = Read();
        AssertCompatible(recorded, entries);
        if (append)
        {
            var additions = entries.Select(e => e.ToString()).Except(recorded.Select(e => e.ToString()));
            File.AppendAllLines(file, additions.Order(StringComparer.Ordinal));
        }

        Assert.True(Read().Count > 0, $"{file} is empty. Restore it from version control.");
    }

    public static void AssertCompatible(
        IReadOnlyCollection<SurfaceEntry> recorded,
        IReadOnlyCollection<SurfaceEntry> current
    )
    {
        var breaks = SurfaceComparer.FindBreaks(recorded, current);
        Assert.True(
            breaks.Count == 0,
            $"Breaking changes to the public API (see docs/development/compatibility.md):\n{string.Join('\n', breaks)}"
        );
    }
}
