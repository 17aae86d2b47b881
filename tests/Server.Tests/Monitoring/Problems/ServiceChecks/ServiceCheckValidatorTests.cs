using System.Net;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>Calls only pure functions: no address in this class is resolved or contacted.</summary>
public sealed class ServiceCheckValidatorTests
{
    [Theory]
    [InlineData("127.0.0.1", true)]
    [InlineData("::1", true)]
    [InlineData("192.168.1.10", true)]
    [InlineData("fd00::10", true)]
    [InlineData("169.254.1.1", false)]
    [InlineData("::ffff:169.254.1.1", false)]
    [InlineData("fe80::1%2", false)]
    [InlineData("fd00:ec2::254", false)]
    [InlineData("100.100.100.200", false)]
    [InlineData("0.0.0.0", false)]
    [InlineData("::", false)]
    [InlineData("224.0.0.1", false)]
    [InlineData("ff02::1", false)]
    [InlineData("255.255.255.255", false)]
    public void The_guard_allows_only_addresses_that_a_guest_can_have(string address, bool allowed) =>
        Assert.Equal(allowed, AddressGuard.IsAllowed(IPAddress.Parse(address)));

    [Fact]
    public void Refused_addresses_are_removed_from_a_resolved_name()
    {
        var linkLocal = IPAddress.Parse("169.254.1.1");

        Assert.Equal([IPAddress.Loopback], AddressGuard.Filter([linkLocal, IPAddress.Loopback]));
        Assert.Throws<ProbeUnavailableException>(() => AddressGuard.Filter([linkLocal]));
    }

    [Theory]
    [InlineData(ServiceCheckKind.Http, "https://localhost:8443/health?full=1")]
    [InlineData(ServiceCheckKind.Http, "http://[::1]/")]
    [InlineData(ServiceCheckKind.Http, "http://localhost/#/login")]
    [InlineData(ServiceCheckKind.Ping, "localhost")]
    [InlineData(ServiceCheckKind.Systemd, "postgresql@17-main.service")]
    [InlineData(ServiceCheckKind.Docker, "immich_server")]
    public void Common_targets_are_valid(ServiceCheckKind kind, string target) =>
        Assert.Null(ServiceCheckValidator.GetError(new("Check", kind, target)));

    [Theory]
    [InlineData(ServiceCheckKind.Http, "localhost", "must begin with")]
    [InlineData(ServiceCheckKind.Http, "ftp://localhost/", "must begin with")]
    [InlineData(ServiceCheckKind.Http, "http://user:password@localhost/", "user name or password")]
    [InlineData(ServiceCheckKind.Http, "http://169.254.1.1/", "link-local")]
    [InlineData(ServiceCheckKind.Http, "http://[fe80::1]/", "link-local")]
    [InlineData(ServiceCheckKind.Http, "http://localhost/\nmore", "one line")]
    [InlineData(ServiceCheckKind.Ping, "2851995905", "link-local")]
    [InlineData(ServiceCheckKind.Ping, "127.0.0.010", "leading zero")]
    [InlineData(ServiceCheckKind.Ping, "127.0.0.08", "leading zero")]
    [InlineData(ServiceCheckKind.Http, "http://127.0.0.010:80/#/", "leading zero")]
    [InlineData(ServiceCheckKind.Ping, "localhost:80", "without a scheme")]
    [InlineData(ServiceCheckKind.Ping, " ", "one line")]
    [InlineData(ServiceCheckKind.Tcp, "localhost", "needs a port")]
    [InlineData(ServiceCheckKind.Dns, "localhost", "name to look up")]
    [InlineData(ServiceCheckKind.Systemd, "--all", "one systemd unit")]
    [InlineData(ServiceCheckKind.Systemd, "nginx*", "one systemd unit")]
    [InlineData(ServiceCheckKind.Docker, "web db", "one Docker container")]
    public void An_invalid_target_is_explained(ServiceCheckKind kind, string target, string expected) =>
        Assert.Contains(expected, ServiceCheckValidator.GetError(new("Check", kind, target)), StringComparison.Ordinal);

    [Fact]
    public void Limits_and_fields_of_other_kinds_are_refused()
    {
        ServiceCheckSettings valid = new("Web", ServiceCheckKind.Http, "http://localhost/");
        (ServiceCheckSettings? Settings, string Error)[] cases =
        [
            (null, "required"),
            (valid with { Name = new('a', 61) }, "name"),
            (valid with { Kind = (ServiceCheckKind)7 }, "kind"),
            (valid with { IntervalSeconds = 9 }, "interval"),
            (valid with { TimeoutSeconds = 31 }, "timeout"),
            (valid with { FailureThreshold = 0 }, "threshold"),
            (valid with { ExpectedStatus = 99 }, "status"),
            (valid with { ExpectedText = new('a', 201) }, "text"),
            (valid with { FollowRedirects = true, ExpectedStatus = 302 }, "never ends with"),
            (valid with { Port = 80 }, "put the port in the URL"),
            (valid with { DnsRecordType = "A" }, "Only DNS"),
            (new("Unit", ServiceCheckKind.Systemd, "nginx", IntervalSeconds: 10), "at least 30"),
            (new("DNS", ServiceCheckKind.Dns, "localhost", DnsName: "a.test", DnsRecordType: "AXFR"), "record type"),
        ];

        Assert.All(cases, c =>
            Assert.Contains(c.Error, ServiceCheckValidator.GetError(c.Settings), StringComparison.Ordinal)
        );
    }
}
