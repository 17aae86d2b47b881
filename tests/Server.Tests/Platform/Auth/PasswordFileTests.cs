using System.Text;
using Jarvis.Platform.Auth;
using Jarvis.Server.Tests.Platform.Core;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Platform.Auth;

[WithWorkers(WorkerGroups.All)]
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
    public void A_file_in_another_encoding_is_refused_instead_of_misread() =>
        Assert.All(
            SavedFiles.GetUnreadableEncodings(Password).Append(Encoding.Unicode.GetBytes("длинныйпароль")),
            content =>
                Assert.Equal(
                    "the password file is not valid UTF-8; save it as UTF-8",
                    new AdminPasswordFile(_folder.Save("password", content), "admin").Read().Error
                )
        );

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

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task An_unreadable_password_file_leaves_the_account_unchanged()
    {
        var data = _folder.File("data");
        await using (var before = await TestServer.StartAsync(data: data, password: Password))
        {
            Assert.True(await IsAcceptedAsync(before, Password));
        }

        await using var after = await TestServer.StartAsync(
            [("Auth:AdminPasswordFile", _folder.Save("password", Encoding.Latin1.GetBytes("Grüße aus Köln")))],
            data,
            password: null
        );

        Assert.True(await IsAcceptedAsync(after, Password));
        Assert.Contains(after.Log.All, line => line.Contains("save it as UTF-8", StringComparison.Ordinal));
    }

    private static async Task<bool> IsAcceptedAsync(TestServer server, string password) =>
        await server.Services.GetRequiredService<PasswordAuthenticator>().CheckAsync("admin", password, Cancellation)
        is PasswordCheckResult.Success;
}
