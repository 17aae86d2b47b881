using System.Diagnostics;
using System.Text.Json.Nodes;
using Jarvis.Server.Tests.Assistant.Chat;

namespace Jarvis.Server.Tests.Packaging;

/// <summary>Runs the release's license and SBOM step on the dependencies of the debug build.</summary>
public sealed class SbomTests : IDisposable
{
    private const string DependenciesFile = "Jarvis.Server.deps.json";
    private static readonly string Root = TestEncoderModel.FindRepositoryRoot();
    private readonly TestFolder _folder = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Every_dependency_has_a_known_license_and_each_model_names_its_source()
    {
        Directory.CreateSymbolicLink(_folder.File("models"), TestEncoderModel.Folder);
        File.Copy(Path.Combine(AppContext.BaseDirectory, DependenciesFile), _folder.File(DependenciesFile));
        var assets = ReadJson(Path.Combine(Root, "artifacts/obj/Server/project.assets.json"));

        var (exitCode, error) = await RunAsync(assets["project"]!["restore"]!["packagesPath"]!.GetValue<string>());

        Assert.True(exitCode == 0, error);
        var components = ReadJson(_folder.File("sbom.cdx.json"))["components"]!.AsArray();
        var licenses = components.ToLookup(
            component => (string)component!["name"]!,
            component => (string?)component!["licenses"]![0]!["expression"]
        );
        Assert.Equal(["MIT"], licenses["Otp.NET"]);
        Assert.Equal(["MPL-2.0"], licenses["@novnc/novnc"]);
        var notices = await File.ReadAllTextAsync(_folder.File("THIRD-PARTY-NOTICES.txt"), Cancellation);
        Assert.All(licenses, component => Assert.Contains($"{component.Key} ", notices, StringComparison.Ordinal));

        const string SileroHash = "2623a2953f6ff3d2c1e61740c6cdb7168133479b267dfef114a4a3cc5bdd788f";
        var silero = components.Single(component => (string?)component!["name"] == "Silero VAD")!;
        Assert.Equal("pkg:github/snakers4/silero-vad@v5.1", (string?)silero["purl"]);
        Assert.Equal(SileroHash, (string?)silero["externalReferences"]![0]!["hashes"]![0]!["content"]);
        Assert.Equal(SileroHash, (string?)silero["components"]![0]!["hashes"]![0]!["content"]);
    }

    [Fact]
    public async Task A_dependency_without_a_license_fails_the_step()
    {
        await File.WriteAllTextAsync(
            _folder.File(DependenciesFile),
            """{ "libraries": { "Unlicensed/1.0.0": { "type": "runtimepack" } } }""",
            Cancellation
        );
        Directory.CreateDirectory(_folder.File("cache/unlicensed/1.0.0"));
        await File.WriteAllTextAsync(
            _folder.File("cache/unlicensed/1.0.0/unlicensed.nuspec"),
            "<package />",
            Cancellation
        );

        var (exitCode, error) = await RunAsync(_folder.File("cache"));

        Assert.Equal(1, exitCode);
        Assert.Contains("Cannot find the license of Unlicensed/1.0.0", error, StringComparison.Ordinal);
    }

    private static JsonNode ReadJson(string file) => JsonNode.Parse(File.ReadAllText(file))!;

    private async Task<(int ExitCode, string Error)> RunAsync(string nugetCache)
    {
        string[] arguments = [Path.Combine(Root, "packaging/sbom.mjs"), "program", _folder.Path, nugetCache];
        using var node = Process.Start(new ProcessStartInfo("node", arguments) { RedirectStandardError = true })!;
        var error = await node.StandardError.ReadToEndAsync(Cancellation).WaitAsync(TestTimeout.Hang, Cancellation);
        await node.WaitForExitAsync(Cancellation);
        return (node.ExitCode, error);
    }
}
