using System.Text;
using Jarvis.Server.Auth.Accounts;
using Jarvis.Server.Tests.Platform.Inputs;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Auth;

public sealed class PasswordFileTests : IDisposable
{
    private const string Password = "Grüße aus Köln €";
    private readonly TestFolder _folder = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Every_encoding_gives_the_same_password() =>
        Assert.All(SavedFiles.GetEncodings($"{Password}  \nsecond line\n"), content =>
            Assert.Equal(Password, PasswordText.FromFile(_folder.Save("password", content)).Value)
        );

    [Fact]
    public void Invalid_bytes_on_a_later_line_do_not_change_the_password()
    {
        byte[] content = [.. Encoding.UTF8.GetBytes($"{Password}\n"), 0xFC];

        var password = PasswordText.FromFile(_folder.Save("password", content));

        Assert.Equal(Password, password.Value);
        Assert.Null(password.Warning);
    }

    [Theory]
    [InlineData("  hunter2hunter2", "leading white space")]
    [InlineData("\"hunter2hunter2\"", "quotes")]
    [InlineData(" 'hunter2hunter2'", "quotes")]
    public void Quotes_and_indentation_are_kept_with_a_warning(string line, string cause)
    {
        var password = PasswordText.FromFile(_folder.Save("password", line + "\r\n"));

        Assert.Equal(line, password.Value);
        Assert.True(password.MatchesUnwrapped("hunter2hunter2"));
        Assert.False(password.MatchesUnwrapped("hunter2hunter3"));
        Assert.Contains(cause, password.Warning, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", password.Warning, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("\"hunter2hunter2", "hunter2hunter2")]
    [InlineData("    short", "short")]
    public void An_unpaired_quote_or_a_short_remainder_gives_no_second_form(string line, string entered) =>
        Assert.False(PasswordText.FromText(line).MatchesUnwrapped(entered));

    [Fact]
    public async Task A_quoted_password_works_in_both_forms_until_it_is_changed()
    {
        await using var server = await TestServer.StartAsync(data: _folder.Path, password: $"\"{Password}\"\n");

        Assert.True(await IsAcceptedAsync(server, $"\"{Password}\""));
        Assert.True(await IsAcceptedAsync(server, Password));
        Assert.Contains(server.Log.All, line => line.Contains("enclosed in quotes", StringComparison.Ordinal));

        Assert.NotNull(
            PasswordReset.Apply(new(_folder.Path), "admin", "another password", keepAccess: false, server.Time)
        );
        Assert.False(await IsAcceptedAsync(server, Password));
    }

    [Theory]
    [InlineData(null, "Grüße aus Köln")]
    [InlineData("changed since", "changed since")]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task An_upgrade_corrects_a_misread_password_unless_it_was_changed(string? changedTo, string expected)
    {
        var content = Encoding.Latin1.GetBytes("Grüße aus Köln");
        var data = _folder.File("data");
        await using (var before = await TestServer.StartAsync(data: data, password: Encoding.UTF8.GetString(content)))
        {
            Assert.True(await IsAcceptedAsync(before, Encoding.UTF8.GetString(content)));
        }

        if (changedTo is not null)
        {
            Assert.NotNull(PasswordReset.Apply(new(data), "admin", changedTo, keepAccess: false, TimeProvider.System));
        }

        await using var after = await TestServer.StartAsync(
            [("Auth:AdminPasswordFile", _folder.Save("password", content))],
            data,
            password: null
        );

        Assert.True(await IsAcceptedAsync(after, expected));
    }

    private static async Task<bool> IsAcceptedAsync(TestServer server, string password) =>
        await server.Services.GetRequiredService<PasswordAuthenticator>().CheckAsync("admin", password, Cancellation)
        is PasswordCheckResult.Success;
}
