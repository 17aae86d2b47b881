using System.Diagnostics;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;

namespace Jarvis.Server.Tests.Installer;

/// <summary>A mock Proxmox VE node or Debian machine for install.sh. See sandbox.sh and stand-in.sh.</summary>
internal sealed class InstallerSandbox : IDisposable
{
    public const string Debian = "debian";
    public const string Package = "jarvis_1.0.0_amd64.deb";
    public const string TokenSecret = "0f6e5d4c-3b2a-4190-8877-665544332211";
    public const string Container = "state/guests/105";
    private const string PackagedConfiguration = """
        // The package's configuration file.
        {
          "Server": { "Address": "0.0.0.0", "Port": 5443 },
          "Data": { "Folder": "/var/lib/jarvis/data" }
        }
        """;
    private readonly TestFolder _folder = new();
    private readonly string _machine;

    /// <param name="machine"><see cref="Debian"/> or a major version of Proxmox VE.</param>
    public InstallerSandbox(string machine = "9")
    {
        _machine = machine;
        AddPackage("1.0.0");
        Write("jarvis.json", PackagedConfiguration);
    }

    /// <summary>Every command that reached a mock program, quoted like the setup wizard's commands.</summary>
    public IReadOnlyList<string> Calls => File.ReadAllLines(GetPath("calls"));

    public string GetPath(string name) => _folder.File(name);

    public string Read(string name) => File.ReadAllText(GetPath(name)).TrimEnd('\n');

    public void Write(string name, string text = "")
    {
        Directory.CreateDirectory(Path.GetDirectoryName(GetPath(name))!);
        File.WriteAllText(GetPath(name), text);
    }

    /// <summary>Adds a package to the download folder and to its SHA256SUMS, and returns its checksum.</summary>
    public string AddPackage(string version, string architecture = "amd64")
    {
        var name = $"jarvis_{version}_{architecture}.deb";
        Write($"downloads/{name}", $"Package: jarvis\nVersion: {version}\nArchitecture: {architecture}\n");
        var checksum = Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(GetPath($"downloads/{name}"))));
        File.AppendAllText(GetPath("downloads/SHA256SUMS"), $"{checksum}  {name}\n");
        return checksum;
    }

    /// <summary>Returns every line of the machine's state as <c>FILE: LINE</c>. A new machine has none.</summary>
    public List<string> ReadState() =>
        [
            .. Directory
                .EnumerateFiles(GetPath("state"), "*", SearchOption.AllDirectories)
                .Order(StringComparer.Ordinal)
                .SelectMany(file =>
                    File.ReadAllLines(file).Select(line => $"{Path.GetRelativePath(GetPath("state"), file)}: {line}")
                ),
        ];

    /// <summary>Runs install.sh and checks its exit code, its commands' arguments, and that the secret did not leak.</summary>
    /// <param name="exitCode">The expected exit code.</param>
    /// <param name="arguments">Separated by spaces.</param>
    /// <param name="launch">See sandbox.sh.</param>
    /// <param name="typed">The user's input on the terminal.</param>
    /// <returns>The text on the terminal or, without one, standard output followed by standard error.</returns>
    public Task<string> RunAsync(int exitCode, string arguments, string launch = "file", string typed = "") =>
        RunAsync(exitCode, arguments, launch, terminal => terminal.TypeAsync(typed));

    /// <summary>Like the other overload, with a user who reacts to the running installer.</summary>
    public async Task<string> RunAsync(
        int exitCode,
        string arguments,
        string launch,
        Func<InstallerTerminal, Task> user
    )
    {
        var cancellationToken = TestContext.Current.CancellationToken;
        var start = new ProcessStartInfo(
            "bash",
            [
                Path.Combine(GetSourceFolder(), "sandbox.sh"),
                _folder.Path,
                _machine,
                launch,
                .. arguments.Split(' ', StringSplitOptions.RemoveEmptyEntries),
            ]
        )
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using var process = Process.Start(start)!;
        try
        {
            var terminal = new InstallerTerminal(process);
            var standardOutput = terminal.ReadToEndAsync();
            var standardError = process.StandardError.ReadToEndAsync(cancellationToken);
            await user(terminal);
            process.StandardInput.Close();
            await process.WaitForExitAsync(cancellationToken).WaitAsync(TestTimeout.Hang, cancellationToken);
            var output = await standardOutput + await standardError;

            Assert.Equal("", Read("violations"));
            Assert.True(process.ExitCode == exitCode, $"Exit code {process.ExitCode}:\n{output}");
            Assert.DoesNotContain(TokenSecret, output + Read("calls"), StringComparison.Ordinal);
            Assert.Empty(Directory.EnumerateFileSystemEntries(GetPath("tmp")));
            return output;
        }
        finally
        {
            if (!process.HasExited)
            {
                process.Kill(entireProcessTree: true);
            }
        }
    }

    /// <summary>Waits until the command in the file <c>hold</c> is running.</summary>
    public Task WaitUntilHeldAsync() => Polling.UntilAsync($"'{Read("hold")}'", () => File.Exists(GetPath("held")));

    public void Dispose() => _folder.Dispose();

    private static string GetSourceFolder([CallerFilePath] string file = "") => Path.GetDirectoryName(file)!;
}
