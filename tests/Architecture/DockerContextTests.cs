using System.IO.Enumeration;

namespace Jarvis.Architecture;

public sealed class DockerContextTests
{
    /// <summary>Build output, and the inputs of the stage <c>checksums</c>, which the Dockerfile does not run.</summary>
    private static readonly string[] NotNeeded = ["artifacts", "install.sh", "compose.yaml", "jarvis"];

    [Fact]
    public void The_build_context_has_everything_that_the_release_script_names()
    {
        var included = Repository
            .Lines(".dockerignore")
            .Where(line => line.StartsWith('!'))
            .Select(line => line[1..])
            .ToList();
        var named = Repository
            .Lines("packaging/dist.sh")
            .Where(line => !line.TrimStart().StartsWith('#'))
            .SelectMany(line => line.Split(' ', '<'))
            .Select(word => word.Split('/')[0])
            .Intersect(Directory.EnumerateFileSystemEntries(Repository.Root).Select(entry => Path.GetFileName(entry)))
            .Except(NotNeeded)
            .ToList();

        Assert.Contains("docs", named);
        Expect.None(
            named.Where(name => !included.Exists(pattern => FileSystemName.MatchesSimpleExpression(pattern, name)))
        );
    }
}
