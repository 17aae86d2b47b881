using System.Diagnostics;
using Jarvis.Server.Tests.Assistant.Chat;

namespace Jarvis.Server.Tests.Packaging;

/// <summary>A release of tiny packages, signed by <c>packaging/sign.sh</c> with throwaway keys and the real GnuPG.</summary>
internal sealed class DummyRelease : IDisposable
{
    public const string Publisher = "publisher@example.test";
    public const string Stranger = "stranger@example.test";
    public const string Url = "https://downloads.test/jarvis";
    private readonly TestFolder _folder = new();
    private readonly HashSet<string> _keys = [];

    /// <param name="folder">The release's folder. Its files are deleted. By default, a temporary one.</param>
    public DummyRelease(string? folder = null)
    {
        Assert.SkipUnless(File.Exists("/usr/bin/apt-get"), "This test needs Debian's apt and dpkg.");
        Folder = Directory.CreateDirectory(folder ?? _folder.File("release")).FullName;
        Array.ForEach(Directory.GetFiles(Folder), File.Delete);
        Directory.CreateDirectory(Home, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
    }

    public string Folder { get; }

    private string Home => _folder.File("gnupg");

    public string GetPath(string name) => Path.Combine(Folder, name);

    /// <summary>The package is not compressed, so that the installer's stand-ins can read its fields.</summary>
    public async Task AddPackageAsync(string version, string architecture = "amd64")
    {
        var tree = _folder.File("tree");
        Directory.CreateDirectory($"{tree}/DEBIAN");
        await File.WriteAllTextAsync(
            $"{tree}/DEBIAN/control",
            $"Package: jarvis\nVersion: {version}\nArchitecture: {architecture}\nMaintainer: <{Publisher}>\nDescription: dummy\n",
            TestContext.Current.CancellationToken
        );
        await RunAsync(0, $"chmod 755 '{tree}/DEBIAN' && dpkg-deb -Znone --root-owner-group --build '{tree}' .");
    }

    public async Task<string> SignAsync(string key = Publisher, string url = Url)
    {
        await CreateKeyAsync(key);
        return await RunAsync(0, $"SIGNING_KEY={key} RELEASE_URL={url} \"$SIGN\" .");
    }

    public async Task CreateKeyAsync(string key)
    {
        if (_keys.Add(key))
        {
            await RunAsync(0, $"gpg --batch --passphrase '' --quick-generate-key {key} ed25519 sign never");
        }
    }

    /// <summary>Runs shell commands in the release's folder, and returns both outputs. <c>$SIGN</c> is the script.</summary>
    public async Task<string> RunAsync(int exitCode, string commands)
    {
        var cancellationToken = TestContext.Current.CancellationToken;
        using var process = Start($"exec 2>&1; {commands}");
        var output = await process
            .StandardOutput.ReadToEndAsync(cancellationToken)
            .WaitAsync(TestTimeout.Hang, cancellationToken);
        await process.WaitForExitAsync(cancellationToken);
        Assert.True(process.ExitCode == exitCode, $"Exit code {process.ExitCode} of {commands}:\n{output}");
        return output;
    }

    public void Dispose()
    {
        using (var process = Start("gpgconf --kill gpg-agent"))
        {
            process.WaitForExit(TestTimeout.Hang);
        }

        _folder.Dispose();
    }

    private Process Start(string commands)
    {
        var start = new ProcessStartInfo("bash", ["-c", commands])
        {
            WorkingDirectory = Folder,
            RedirectStandardOutput = true,
        };
        start.Environment.Clear();
        start.Environment["PATH"] = "/usr/bin:/bin";
        start.Environment["GNUPGHOME"] = Home;
        start.Environment["SIGN"] = Path.Combine(TestEncoderModel.FindRepositoryRoot(), "packaging/sign.sh");
        return Process.Start(start)!;
    }
}
