using Jarvis.Platform.Connections;

namespace Jarvis.Server.Tests.Platform.Connections;

public sealed class EnteredApiKeyTests
{
    [Theory]
    [InlineData(null, null, null)]
    [InlineData(" Bearer new ", "new", null)]
    [InlineData("", "", null)]
    [InlineData(" ", "", null)]
    [InlineData("two words", null, "white space")]
    public void A_key_is_cleaned_and_an_empty_one_stays_apart_from_a_missing_one(
        string? entered,
        string? key,
        string? error
    )
    {
        var result = EnteredApiKey.Read(entered, "CODE");

        Assert.Equal(key, result.Value);
        Assert.Equal(error is null, result.Error is null);
        Assert.Contains(error ?? "", result.Error?.Detail ?? "", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("https://speech.test", true)]
    [InlineData("http://127.0.0.1:8000", true)]
    [InlineData("http://speech.test", false)]
    public void A_key_is_never_sent_unencrypted_to_another_machine(string address, bool isAllowed) =>
        Assert.Equal(isAllowed, EnteredApiKey.CheckAddress(new(address), "CODE") is null);
}
