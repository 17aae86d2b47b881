using Jarvis.Operations.Guests;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Operations.Guests;

public sealed class ProvisioningRulesTests
{
    [Theory]
    [InlineData("192.168.1.20", null, "ip_address")]
    [InlineData("192.168.1.20/33", null, "ip_address")]
    [InlineData("192.168.1.020/24", null, "ip_address")]
    [InlineData("10.1/16", null, "ip_address")]
    [InlineData("192.168.1.0/24", null, "ip_address")]
    [InlineData("192.168.1.255/24", null, "ip_address")]
    [InlineData("192.168.1.20/24,tag=5", null, "ip_address")]
    [InlineData("dhcp", "192.168.1.1", "gateway")]
    [InlineData("192.168.1.20/24", "192.168.1.20", "gateway")]
    [InlineData("192.168.1.20/24", "192.168.1.1,tag=5", "gateway")]
    public void An_invalid_address_names_its_argument(string address, string? gateway, string argument)
    {
        var settings = new NetworkSettings(null, null, address, gateway);

        Assert.Equal(argument, Assert.Throws<WrongStateException>(() => settings.ValidateAddresses()).Argument);
    }

    [Theory]
    [InlineData("192.168.1.20/24", "192.168.1.1", 0)]
    [InlineData("192.168.1.20/32", "10.0.0.1", 1)]
    [InlineData("192.168.1.20/24", null, 1)]
    public void An_unusual_gateway_is_a_warning(string address, string? gateway, int warnings) =>
        Assert.Equal(warnings, new NetworkSettings(null, null, address, gateway).ValidateAddresses().Count);

    [Fact]
    public void Changing_an_interface_keeps_its_other_options()
    {
        var settings = new NetworkSettings("vmbr1", 0, "dhcp", null);

        var value = settings.ApplyAddress(
            settings.ApplyLink(
                "name=eth0,bridge=vmbr0,gw=10.0.0.1,hwaddr=BC:24:11:00:00:01,ip=10.0.0.2/8,ip6=auto,tag=5"
            )
        );

        Assert.Equal("name=eth0,bridge=vmbr1,hwaddr=BC:24:11:00:00:01,ip=dhcp,ip6=auto", value);
    }

    [Theory]
    [InlineData("https://mirror.example/a/My%20Disc.iso?x=1", ImageContent.Iso, "My_Disc.iso")]
    [InlineData("https://mirror.example/noble.img", ImageContent.Iso, "noble.img")]
    [InlineData("https://mirror.example/noble.img", ImageContent.Import, "noble.qcow2")]
    public void The_file_name_comes_from_the_URL(string address, ImageContent content, string expected) =>
        Assert.Equal(expected, ImageFiles.GetFileName(new(address), null, content));

    [Theory]
    [InlineData(null)]
    [InlineData("../a.iso")]
    [InlineData("a.qcow2")]
    public void A_file_name_that_Proxmox_would_change_or_refuse_is_refused(string? name)
    {
        var error = Assert.Throws<WrongStateException>(() =>
            ImageFiles.GetFileName(new("https://mirror.example/"), name, ImageContent.Iso)
        );

        Assert.Equal("file_name", error.Argument);
    }

    [Fact]
    public void The_checksum_algorithm_follows_from_its_length()
    {
        Assert.Equal("sha256", ImageFiles.GetChecksumAlgorithm(new string('a', 64)));
        Assert.Equal("sha512", ImageFiles.GetChecksumAlgorithm(new string('F', 128)));
        Assert.Throws<WrongStateException>(() => ImageFiles.GetChecksumAlgorithm(new string('g', 64)));
    }
}
