using System.Diagnostics;
using System.Text;

namespace Jarvis.Proxmox.Tests;

public sealed class GuestAgentTextTests
{
    [Theory]
    [InlineData("/srv/Büro/Übersicht")]
    [InlineData("it's \"é\" $(id) `id` \\303 %s 𝄞7\n\n")]
    [InlineData("ü")]
    public async Task A_shell_rebuilds_arguments_and_input_exactly(string text)
    {
        Assert.Equal($"[{text}][]", await RunAsync(["printf", "[%s]", text, ""], null));
        Assert.Equal(text, await RunAsync(["cat"], text));
    }

    [Fact]
    public void An_ASCII_command_needs_no_shell()
    {
        var (command, input) = GuestAgentText.Encode(["ipconfig.exe", "/all"], "text");

        Assert.Equal(["ipconfig.exe", "/all"], command);
        Assert.Equal("text", input);
    }

    [Theory]
    [InlineData("\u00E2\u0097\u008F Caf\u00C3\u00A9", "● Café")]
    [InlineData("Caf\u00E9 au lait", "Café au lait")]
    [InlineData("\u00C3\u00BC cut \u00E2\u0097", "ü cut \uFFFD")]
    [InlineData("● already decoded", "● already decoded")]
    public void Output_is_decoded_as_UTF8(string received, string expected) =>
        Assert.Equal(expected, GuestAgentText.Decode(received));

    private static async Task<string> RunAsync(string[] original, string? originalInput)
    {
        var (command, input) = GuestAgentText.Encode(original, originalInput);
        Assert.True(Ascii.IsValid(string.Concat(command) + input));
        var start = new ProcessStartInfo(command[0], command.Skip(1))
        {
            RedirectStandardOutput = true,
            StandardOutputEncoding = Encoding.UTF8,
        };
        using var process = Process.Start(start)!;
        return await process.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);
    }
}
