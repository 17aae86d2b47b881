using Jarvis.Maintenance.Updates;

namespace Jarvis.Server.Tests.Maintenance.Updates;

public sealed class AptParsingTests
{
    private const string Debian = "ID=debian\nVERSION_ID=\"12\"\nVERSION_CODENAME=bookworm\n";
    private static readonly AptRepository Mirror = new(
        new("http://mirror.example.org/debian", "bookworm"),
        500,
        "Debian",
        "bookworm"
    );

    [Theory]
    [InlineData(Debian, "500", "o=Debian,n=trixie", true)]
    [InlineData(Debian, "500", "o=Proxmox,n=trixie", true)]
    [InlineData(Debian, "500", "o=Debian,n=bookworm-security", false)]
    [InlineData(Debian, "100", "o=Debian,n=sid", false)]
    [InlineData(Debian, "500", "o=Vendor,n=stable", false)]
    [InlineData("ID=debian\nVERSION_CODENAME=forky\n", "500", "o=Debian,n=sid", false)]
    [InlineData("ID=linuxmint\nVERSION_CODENAME=wilma\nUBUNTU_CODENAME=noble\n", "500", "o=Ubuntu,n=noble", false)]
    [InlineData("ID=ubuntu\nVERSION_ID=\"22.04\"\nVERSION_CODENAME=jammy\n", "500", "o=Ubuntu,n=noble", true)]
    public void Only_an_official_repository_that_apt_would_use_counts_as_another_release(
        string osRelease,
        string priority,
        string fields,
        bool expected
    )
    {
        var policy = $" {priority} http://example.org/a suite/main amd64 Packages\n     release {fields}\n";

        Assert.Equal(expected, AptPolicy.FindOtherReleases(osRelease, AptPolicy.ParseRepositories(policy)).Any());
    }

    [Theory]
    [InlineData("https://download.docker.com/linux/debian", true)]
    [InlineData("http://security.debian.org/debian-security", false)]
    [InlineData("http://download.proxmox.com/debian/pve", false)]
    [InlineData("http://mirror.example.org/debian", false)]
    public void The_distribution_and_its_mirrors_are_not_third_parties(string url, bool expected) =>
        Assert.Equal(expected, FailedRepositories.IsThirdParty(new(url, "bookworm"), [Mirror]));

    [Fact]
    public void The_enterprise_repository_is_ignored_only_if_it_was_never_used_and_another_one_is()
    {
        var enterprise = new AptSource("https://enterprise.proxmox.com/debian/pve", "bookworm");
        var free = new AptRepository(
            new("http://download.proxmox.com/debian/pve", "bookworm"),
            500,
            "Proxmox",
            "bookworm"
        );

        Assert.True(FailedRepositories.IsUnusedEnterprise(enterprise, [Mirror, free]));
        Assert.False(FailedRepositories.IsUnusedEnterprise(enterprise, [Mirror]));
        Assert.False(FailedRepositories.IsUnusedEnterprise(enterprise, [free, free with { Source = enterprise }]));
    }

    [Fact]
    public void An_error_that_belongs_to_no_repository_cannot_be_skipped()
    {
        const string dead =
            "Err:1 http://a.example/x stable InRelease\nE: Failed to fetch http://a.example/x/dists/stable/InRelease\n";

        Assert.Equal([new("http://a.example/x", "stable")], FailedRepositories.Parse(dead));
        Assert.Empty(FailedRepositories.Parse($"{dead}E: Write error - write (28: No space left on device)\n"));
    }

    [Theory]
    [InlineData("")]
    [InlineData("./")]
    public void A_flat_repository_that_failed_is_recognized_with_its_packages(string suite)
    {
        const string url = "http://a.example/flat";
        var refresh = $"Err:1 {url} {suite} InRelease\nE: Failed to fetch {url}/InRelease  Could not connect\n";
        var policy =
            "tool:\n  Installed: 1\n  Candidate: 2\n  Version table:\n     2 500\n"
            + $"        500 {url} {suite} Packages\n *** 1 100\n        100 /var/lib/dpkg/status\n";

        var failed = Assert.Single(FailedRepositories.Parse(refresh));

        Assert.Equal(url, failed.Url);
        Assert.Equal([failed], AptPolicy.ParseCandidates(policy)["tool"].Sources);
    }

    [Fact]
    public void Removed_and_held_packages_are_not_unfinished() =>
        Assert.Equal(
            ["c", "d:amd64", "e", "f"],
            AptOutput.ParseUnfinishedPackages("rc  a\nhi  b\niU  c\niF  d:amd64\niiR e\nit  f\nii  g\n")
        );

    [Fact]
    public void A_node_does_not_list_the_services_of_its_containers() =>
        Assert.Equal(
            ["getty@tty1.service", "pveproxy.service"],
            OutdatedServices.Parse(
                "0::/lxc/101/ns/system.slice/nginx.service\n0::/system.slice/pveproxy.service\n0::/qemu.slice/102.scope\n"
                    + "1:name=systemd:/system.slice/system-getty.slice/getty@tty1.service\n"
            )
        );
}
