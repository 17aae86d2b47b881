using static Jarvis.Server.Tests.Packaging.DummyRelease;

namespace Jarvis.Server.Tests.Packaging;

public sealed class SigningTests : IDisposable
{
    /// <summary>The apt of Debian 13 does not name the cause for a repository in a local folder.</summary>
    private const string WrongHash = "(Hash Sum mismatch|Undetermined Error)";

    private readonly DummyRelease _release = new();

    public void Dispose() => _release.Dispose();

    [Fact]
    public async Task A_release_is_signed_with_a_key_and_says_that_it_is_unsigned_without_one()
    {
        await _release.AddPackageAsync("1.0.0");

        Assert.Matches("Signed .* with the key [0-9A-F]{40}", await _release.SignAsync());
        await _release.RunAsync(0, "gpgv --keyring ./jarvis-keyring.gpg SHA256SUMS.asc SHA256SUMS");
        Assert.Equal(
            "InRelease: OK\nPackages: OK\ninstall.sh: OK\njarvis-keyring.gpg: OK\njarvis_1.0.0_amd64.deb: OK\n",
            await _release.RunAsync(0, "sha256sum --check --strict SHA256SUMS")
        );

        Assert.Contains(
            "This release is unsigned",
            await _release.RunAsync(0, "\"$SIGN\" ."),
            StringComparison.Ordinal
        );
        Assert.Equal("SHA256SUMS\ninstall.sh\njarvis_1.0.0_amd64.deb\n", await _release.RunAsync(0, "ls"));
        await _release.RunAsync(
            0,
            "sha256sum --check SHA256SUMS && grep -F \"release_key='' release_url=''\" install.sh"
        );
    }

    [Theory]
    [InlineData("SIGNING_KEY=nobody", "SIGNING_KEY must match exactly one secret key")]
    [InlineData($"SIGNING_KEY={Publisher} RELEASE_URL=https://user:password@downloads.test", "without credentials")]
    [InlineData($"SIGNING_KEY={Publisher} RELEASE_URL=\"https://downloads.test/'a\"", "RELEASE_URL must be")]
    public async Task An_invalid_variable_is_refused_before_a_file_changes(string variables, string message)
    {
        Assert.Contains(message, await _release.RunAsync(2, $"{variables} \"$SIGN\" ."), StringComparison.Ordinal);

        Assert.Empty(Directory.GetFiles(_release.Folder));
    }

    [Theory]
    [InlineData("amd64")]
    [InlineData("arm64")]
    public async Task Apt_downloads_the_package_of_its_architecture_unless_it_was_changed(string architecture)
    {
        await _release.AddPackageAsync("1.0.0");
        await _release.AddPackageAsync("1.0.0", "arm64");
        await _release.SignAsync();
        using var machine = new AptMachine(_release, "0.9.0");
        var options = $"-o APT::Architecture={architecture} -o APT::Architectures={architecture}";
        var package = $"jarvis_1.0.0_{architecture}.deb";

        await machine.RunAsync(0, $"{options} update --error-on=any");
        await machine.RunAsync(0, $"{options} download jarvis");
        await _release.RunAsync(0, $"cmp {package} '{machine.GetPath(package)}'");

        File.Delete(machine.GetPath(package));
        await _release.RunAsync(0, $"sed -i s/dummy/evil!/ {package}");
        var output = await machine.RunAsync(100, $"{options} download jarvis");
        Assert.Matches($"{package} +{WrongHash}", output);
    }

    [Theory]
    [InlineData("sed -i s/dummy/evil!/ Packages", $"Packages +{WrongHash}")]
    [InlineData("sed -i 's/^Label: .*/Label: other/' InRelease", "signature")]
    [InlineData($"SIGNING_KEY={Stranger} \"$SIGN\" .", "signature")]
    public async Task Apt_refuses_a_changed_index_and_another_key(string change, string message)
    {
        await _release.AddPackageAsync("1.0.0");
        await _release.SignAsync();
        await _release.CreateKeyAsync(Stranger);
        using var machine = new AptMachine(_release, "0.9.0");

        await _release.RunAsync(0, change);

        Assert.Matches(message, await machine.UpdateAsync(100));
    }
}
