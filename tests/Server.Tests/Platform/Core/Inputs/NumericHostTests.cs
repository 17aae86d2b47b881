using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.Platform.Core;

/// <summary>Calls only pure functions: no address in this class is contacted.</summary>
public sealed class NumericHostTests
{
    [Theory]
    [InlineData("127.0.0.010", true)]
    [InlineData(" 127.0.010.1:8006/ ", true)]
    [InlineData("mqtts://127.0.0.09:8883", true)]
    [InlineData("http://127.0.0.０１０/", true)]
    [InlineData("http://[::ffff:127.0.0.010]:80/", true)]
    [InlineData("010.0.0.0/8", true)]
    [InlineData("127.000.000.001", false)]
    [InlineData("http://127.1/", false)]
    [InlineData("0x7f.0.0.1", false)]
    [InlineData("127.0.0.256", false)]
    public void An_unusual_form_is_refused_but_in_a_setting_only_if_a_number_changes(string text, bool changes)
    {
        Assert.NotNull(NumericHost.GetError(text));
        Assert.Equal(changes, NumericHost.GetOctalError(text) is not null);
    }

    [Theory]
    [InlineData("127.0.0.10")]
    [InlineData("https://127.0.0.1:8006/010.0.0.1")]
    [InlineData("010.example.test")]
    [InlineData("pve01")]
    [InlineData("::1")]
    [InlineData("2001::1")]
    [InlineData("2001:0db8::1")]
    [InlineData("2001:470::1")]
    [InlineData("http://[2001:db8::010]/")]
    public void Other_hosts_are_accepted(string text) => Assert.Null(NumericHost.GetError(text));
}
