using System.Diagnostics;
using Jarvis.Integrations.Hosts;

namespace Jarvis.Server.Tests.Integrations.Hosts;

public sealed class HashScriptTests
{
    private const string HashOfAbc = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";
    private const string HashOfEmptyFile = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("openssl")]
    [InlineData("sha256sum")]
    public async Task Either_program_returns_the_hashes_and_fails_for_a_missing_file(string program)
    {
        var programPath = $"/usr/bin/{program}";
        Assert.SkipUnless(File.Exists(programPath), $"{program} is not installed.");
        using var folder = new TestFolder();
        File.CreateSymbolicLink(Path.Combine(folder.Path, program), programPath);
        const string unusualName = "-a \\ $(b)\n*";
        await File.WriteAllTextAsync(Path.Combine(folder.Path, unusualName), "abc", Cancellation);
        await File.WriteAllTextAsync(Path.Combine(folder.Path, "empty"), "", Cancellation);

        Assert.Equal((true, $"{HashOfAbc} {HashOfEmptyFile}"), await RunAsync(folder.Path, unusualName, "empty"));
        Assert.Equal((false, ""), await RunAsync(folder.Path, "missing", "empty"));
    }

    /// <summary>Runs the script in a folder that is also the whole search path.</summary>
    private static async Task<(bool Succeeded, string Hashes)> RunAsync(string folder, params string[] files)
    {
        using var shell = Process.Start(
            new ProcessStartInfo("/bin/sh", ["-c", FileTransferService.HashScript, "sh", .. files])
            {
                WorkingDirectory = folder,
                Environment = { ["PATH"] = folder },
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;
        var output = await shell.StandardOutput.ReadToEndAsync(Cancellation);
        await shell.WaitForExitAsync(Cancellation);
        var lines = output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        return (shell.ExitCode == 0, string.Join(' ', lines.Select(line => line.Split(' ')[0])));
    }
}
