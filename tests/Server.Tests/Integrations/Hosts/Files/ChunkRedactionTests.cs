using System.Text;
using Jarvis.Integrations.Hosts;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Integrations.Hosts;

public sealed class ChunkRedactionTests
{
    private const string Config =
        "user = backup\npassword = zzzzzzzzzzzz\nurl = https://ada:zzzzzzzz@nas.lan/share\n"
        + "-----BEGIN OPENSSH PRIVATE KEY-----\nzzzzzzzzzzzzzzzz\nzzzzzzzz\n-----END OPENSSH PRIVATE KEY-----\nport = 22\n";

    [Fact]
    public void No_offset_reveals_a_part_of_a_secret()
    {
        for (var start = 0; start + 16 <= Config.Length; start++)
        {
            Assert.DoesNotContain("z", Read(Config, start, 16), StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData(Config)]
    [InlineData("auto vmbr0\niface vmbr0 inet static\n  address 10.0.0.2/24\n  gateway 10.0.0.1\n")]
    public void Consecutive_chunks_add_up_to_the_redacted_file(string text)
    {
        var chunks = text.Chunk(16).Select((chunk, index) => Read(text, index * 16, chunk.Length));

        Assert.Equal(SecretRedactor.Default.Redact(text), string.Concat(chunks));
    }

    private static string Read(string text, int start, int length) =>
        ChunkRedaction.Redact(Encoding.UTF8.GetBytes(text), start, length, SecretRedactor.Default.Redact);
}
