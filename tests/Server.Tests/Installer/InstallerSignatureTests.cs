using Jarvis.Server.Tests.Packaging;
using static Jarvis.Server.Tests.Installer.InstallerSandbox;
using static Jarvis.Server.Tests.Packaging.DummyRelease;

namespace Jarvis.Server.Tests.Installer;

/// <summary>Runs the install.sh of a signed release, with the real gpgv.</summary>
public sealed class InstallerSignatureTests
{
    private const string Source = "etc/apt/sources.list.d/jarvis.sources";
    private const string Keyring = "etc/apt/keyrings/jarvis-keyring.gpg";

    [Theory]
    [InlineData("9", $"{Container}/fs", "file")]
    [InlineData(Debian, "state/host", "no-terminal")]
    public async Task A_released_installer_downloads_the_newest_package_and_adds_the_repository(
        string host,
        string root,
        string launch
    )
    {
        using var machine = new InstallerSandbox(host);
        using var release = await PublishAsync(machine, "1.9.0", "1.10.0");
        // A piped script ignores the packages in the current directory.
        if (launch == "file")
        {
            machine.Write("empty-directory");
        }

        var output = await machine.RunAsync(0, "--yes", launch);

        Assert.Matches(@"Verified the signature of SHA256SUMS \(key [0-9A-F]{40}\)", output);
        Assert.Contains($"- Add the apt repository {Url} ", output, StringComparison.Ordinal);
        Assert.Equal("1.10.0", machine.Read($"{root}/version"));
        Assert.Equal($"Types: deb\nURIs: {Url}/\nSuites: /\nSigned-By: /{Keyring}", machine.Read($"{root}/{Source}"));
        await release.RunAsync(0, $"cmp jarvis-keyring.gpg '{machine.GetPath($"{root}/{Keyring}")}'");
        Assert.Equal(
            "APT::Periodic::Update-Package-Lists \"1\";",
            machine.Read($"{root}/etc/apt/apt.conf.d/10jarvis-update-lists")
        );
        Assert.Equal(host == Debian, File.Exists(machine.GetPath($"state/host/{Source}")));
    }

    [Theory]
    [InlineData($"echo >>{Package}", "Checksum mismatch")]
    [InlineData($"echo >>{Package} && sha256sum {Package} >SHA256SUMS", "The signature of SHA256SUMS is not valid")]
    [InlineData("echo '<html>' >SHA256SUMS.asc", "The signature of SHA256SUMS is not valid")]
    [InlineData("rm SHA256SUMS.asc", "Cannot read the signature SHA256SUMS.asc")]
    [InlineData(
        $"cp install.sh .. && SIGNING_KEY={Stranger} \"$SIGN\" . && mv ../install.sh .",
        "SHA256SUMS is signed with another key"
    )]
    public async Task A_changed_release_is_refused_before_anything_changes(string change, string message)
    {
        using var machine = new InstallerSandbox(Debian);
        using var release = await PublishAsync(machine, "1.0.0");
        await release.CreateKeyAsync(Stranger);
        await release.RunAsync(0, change);

        Assert.Contains(message, await machine.RunAsync(1, "--yes"), StringComparison.Ordinal);

        Assert.Empty(machine.ReadState());
    }

    [Fact]
    public async Task An_installer_without_a_key_says_so_and_takes_only_a_valid_public_key()
    {
        using var machine = new InstallerSandbox(Debian);
        using var release = await PublishAsync(machine, "1.0.0");
        await release.RunAsync(
            0,
            "rm install.sh && gpg --armor --export | sed 's/$/\\r/' >public.asc && gpg --armor --export-secret-keys >secret.asc"
                + " && sed 's/^:-/-/' \"$GNUPGHOME\"/openpgp-revocs.d/* | gpg --import && gpg --export >revoked.gpg"
        );

        await ExpectAsync(machine, 0, "--dry-run", "No signature was checked");
        await ExpectAsync(machine, 0, $"--dry-run --key public.asc --repository {Url}", "Add the apt repository");
        await ExpectAsync(machine, 1, "--dry-run --key revoked.gpg", "has expired or was revoked");
        await ExpectAsync(machine, 2, "--dry-run --key secret.asc", "secret.asc is not an OpenPGP public key.");
        await ExpectAsync(machine, 2, $"--repository {Url}", "--repository needs the publisher's key.");
        await ExpectAsync(machine, 2, "--repository https://user:password@downloads.test", "without credentials");
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_later_run_adds_the_repository_and_keeps_a_source_that_the_user_edited()
    {
        using var machine = new InstallerSandbox(Debian);
        using var release = await PublishAsync(machine, "1.0.0");
        await machine.RunAsync(0, "--yes --no-repository");
        Assert.False(Directory.Exists(machine.GetPath("state/host/etc/apt")));

        await ExpectAsync(machine, 0, "--yes", "Add the apt repository");
        machine.Write($"state/host/{Source}", "Enabled: no");
        await ExpectAsync(machine, 0, "--yes", "Nothing was changed.");
        await release.SignAsync(Stranger);
        await ExpectAsync(machine, 0, "--yes", "Replace the key");
        Assert.Equal("Enabled: no", machine.Read($"state/host/{Source}"));

        await machine.RunAsync(0, "--yes --repository http://mirror.test/jarvis/");
        Assert.Contains(
            "URIs: http://mirror.test/jarvis/\n",
            machine.Read($"state/host/{Source}"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task An_unreachable_repository_is_reported_and_the_installation_is_kept()
    {
        using var node = new InstallerSandbox();
        using var release = await PublishAsync(node, "1.0.0");
        node.Write("fail", "apt-get update --error-on=any");

        await ExpectAsync(node, 3, "--yes", "apt cannot use Jarvis's repository");

        Assert.Equal("jarvis", node.Read($"{Container}/tags"));
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("9", $"{Container}/fs")]
    [InlineData(Debian, "state/host")]
    public async Task A_key_that_the_repository_does_not_accept_leaves_the_installed_key(string host, string root)
    {
        using var machine = new InstallerSandbox(host);
        using var release = await PublishAsync(machine, "1.0.0");
        await machine.RunAsync(0, "--yes");
        var keyring = machine.GetPath($"{root}/{Keyring}");
        var installedKey = await File.ReadAllBytesAsync(keyring, TestContext.Current.CancellationToken);
        await release.SignAsync(Stranger);
        machine.Write("fail", "apt-get update --error-on=any");

        await ExpectAsync(machine, 3, "--yes", "so the earlier key was kept.");

        Assert.Equal(installedKey, await File.ReadAllBytesAsync(keyring, TestContext.Current.CancellationToken));
    }

    private static async Task ExpectAsync(InstallerSandbox machine, int exitCode, string arguments, string message) =>
        Assert.Contains(message, await machine.RunAsync(exitCode, arguments), StringComparison.Ordinal);

    private static async Task<DummyRelease> PublishAsync(InstallerSandbox machine, params string[] versions)
    {
        var release = new DummyRelease(machine.GetPath("downloads"));
        foreach (var version in versions)
        {
            await release.AddPackageAsync(version);
        }

        await release.SignAsync();
        return release;
    }
}
