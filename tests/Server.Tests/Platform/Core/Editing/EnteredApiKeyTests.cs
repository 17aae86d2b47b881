using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class EnteredApiKeyTests
{
    [Theory]
    [InlineData(null, "https://speech.test/v2", "old", null)]
    [InlineData(" Bearer new ", "https://other.test", "new", null)]
    [InlineData("", "http://other.test", null, null)]
    [InlineData(null, "https://other.test", null, "belongs to another address")]
    [InlineData(null, "https://speech.test:8443", null, "belongs to another address")]
    [InlineData(null, "http://speech.test", null, "belongs to another address")]
    [InlineData("new", "http://speech.test", null, "never sent unencrypted")]
    [InlineData("two words", "https://speech.test", null, "white space")]
    public void A_stored_key_is_kept_only_for_the_same_origin(
        string? entered,
        string address,
        string? key,
        string? error
    )
    {
        var result = EnteredApiKey.Resolve(entered, new(address), "old", new("https://speech.test"));

        Assert.Equal(key, result.Value);
        Assert.Equal(error is null, result.Error is null);
        Assert.Contains(error ?? "", result.Error ?? "", StringComparison.Ordinal);
    }
}
