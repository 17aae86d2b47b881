using System.Formats.Tar;
using System.IO.Compression;
using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;

namespace Jarvis.Server.Tests.Compatibility.Data;

/// <summary>The files that <c>generate.mjs</c> created with the binaries of one release.</summary>
internal sealed class ReleasedData(string release)
{
    public static ReleasedData Baseline { get; } = new("bfa64d9");

    /// <summary>The names of all fixtures with a data folder.</summary>
    public static IEnumerable<string> Releases
    {
        get
        {
            var root = new ReleasedData("").PathOf("");
            var archives = Directory.EnumerateFiles(root, "data-folder.tar.gz", SearchOption.AllDirectories);
            return archives.Select(archive => Path.GetRelativePath(root, Path.GetDirectoryName(archive)!));
        }
    }

    /// <summary>The data format; see docs/development/releasing.md.</summary>
    public int Format => GetFormat(ReadExpected());

    /// <summary>A second installation, whose server was killed during several runs. A fixture has it from format 3.</summary>
    public ReleasedData Interrupted => new(Path.Combine(release, "interrupted"));

    public string BackupArchive => PathOf("backup.tar.gz");

    /// <summary>The credentials, and what that release itself returned for the data.</summary>
    public JsonNode ReadExpected()
    {
        var expected = JsonNode.Parse(File.ReadAllText(PathOf("expected.json")))!;
        if (GetFormat(expected) < 5)
        {
            RenamedFields.Apply(expected);
        }

        RemovedArguments.Apply(expected);
        return expected;
    }

    public void ExtractDataFolder(string target) => Extract("data-folder.tar.gz", target);

    public void ExtractSimulatorCertificates(string target) => Extract("simulator-certificates.tar.gz", target);

    private static int GetFormat(JsonNode expected) => expected["format"]?.GetValue<int>() ?? 1;

    private void Extract(string archive, string target)
    {
        Directory.CreateDirectory(target, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        using var stream = new GZipStream(File.OpenRead(PathOf(archive)), CompressionMode.Decompress);
        TarFile.ExtractToDirectory(stream, target, overwriteFiles: false);
    }

    private string PathOf(string name, [CallerFilePath] string thisFile = "") =>
        Path.Combine(Path.GetDirectoryName(thisFile)!, release, name);
}
