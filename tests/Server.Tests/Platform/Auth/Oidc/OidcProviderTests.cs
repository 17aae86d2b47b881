using System.Net;
using System.Text.Json;
using Jarvis.Platform.Auth;
using Microsoft.Extensions.DependencyInjection;
using AccessScope = Jarvis.Safety.AccessScope;

namespace Jarvis.Server.Tests.Platform.Auth;

[Trait(TestLevel.Name, TestLevel.Full)]
[WithWorkers(WorkerGroups.All)]
public sealed class OidcProviderTests
{
    private const string ConfirmPath = "/api/auth/oidc/confirm";
    private static readonly string[] MediaGroup = ["media"];
    private static readonly string[] TwoAudiences = ["jarvis", "other"];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Groups_from_the_token_or_from_UserInfo_set_the_role_and_scope(bool claimsInIdToken)
    {
        await using var rig = await OidcRig.StartAsync();
        await rig.ControlAsync(new { claimsInIdToken, groups = MediaGroup });
        var (callback, cookie) = await rig.AuthorizeAsync();
        var body = await OidcRig.ReadAsync(rig.CompleteAsync(callback, cookie), HttpStatusCode.OK);
        Assert.Equal("alice", GetText(body, "user"));
        Assert.Equal("operator", GetText(body, "role"));
        Assert.Equal("media", body.GetProperty("scope").GetProperty("pools")[0].GetString());
        Assert.True(body.GetProperty("sso").GetBoolean());
        Assert.DoesNotContain(rig.Server.Log.All, line =>
            line.Contains(OidcRig.ClientSecret, StringComparison.Ordinal)
        );
        Assert.DoesNotContain(rig.Server.Log.All, line => line.Contains(callback.Code!, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Accounts_link_by_subject_and_never_by_name()
    {
        await using var rig = await OidcRig.StartAsync();
        await rig.Server.AddAccountAsync("alice", AccountRole.Viewer, "some password");
        Assert.Equal("alice-2", GetText((await rig.SignInAsync()).Body, "user"));
        await rig.ControlAsync(new { userName = "admin" });
        Assert.Equal("alice-2", GetText((await rig.SignInAsync()).Body, "user"));
        await rig.ControlAsync(new { subject = "subject-2", userName = "admin@example.com" });
        Assert.Equal("admin-2", GetText((await rig.SignInAsync()).Body, "user"));
        Assert.Equal(AccountRole.Viewer, (await FindAccountAsync(rig, "alice"))?.Role);
    }

    [Fact]
    public async Task Token_with_a_wrong_claim_is_rejected()
    {
        await using var rig = await OidcRig.StartAsync();
        (object Claims, string Reason)[] cases =
        [
            (new { iss = rig.Issuer + "/other" }, "issuer"),
            (new { aud = "other" }, "audience"),
            (new { aud = TwoAudiences }, "several audiences"),
            (new { azp = "other" }, "azp"),
            (new { nonce = "other" }, "nonce"),
            (new { exp = rig.Server.Time.GetUtcNow().AddMinutes(-2).ToUnixTimeSeconds() }, "expired"),
        ];
        foreach (var (claims, reason) in cases)
        {
            await rig.ControlAsync(new { overrideClaims = claims });
            var problem = await AssertRefusedAsync(rig.TrySignInAsync(), "OIDC_TOKEN");
            Assert.Contains(reason, GetText(problem, "detail"), StringComparison.Ordinal);
        }

        Assert.Null(await FindAccountAsync(rig, "alice"));

        // Signing the token again is not itself the cause.
        await rig.ControlAsync(new { overrideClaims = new { locale = "en" } });
        await rig.SignInAsync();
    }

    [Fact]
    public async Task Response_is_accepted_once_and_only_from_the_browser_that_started_the_flow()
    {
        await using var rig = await OidcRig.StartAsync();
        var (callback, cookie) = await rig.AuthorizeAsync();
        var (other, otherCookie) = await rig.AuthorizeAsync();
        await AssertRefusedAsync(rig.CompleteAsync(callback with { State = "wrong" }, cookie), "OIDC_STATE");
        await AssertRefusedAsync(rig.CompleteAsync(callback, null), "OIDC_STATE");
        await AssertRefusedAsync(rig.CompleteAsync(callback, otherCookie), "OIDC_STATE");
        await AssertRefusedAsync(rig.CompleteAsync(callback with { Iss = rig.Issuer + "/x" }, cookie), "OIDC_REFUSED");
        // PKCE ties a code to its flow.
        await AssertRefusedAsync(rig.CompleteAsync(callback with { Code = other.Code }, cookie), "OIDC_REFUSED");
        await OidcRig.ReadAsync(rig.CompleteAsync(callback, cookie), HttpStatusCode.OK);
        await AssertRefusedAsync(rig.CompleteAsync(callback, cookie), "OIDC_STATE");
    }

    [Fact]
    public async Task Rotated_key_works_at_once_and_the_retired_key_does_not()
    {
        await using var rig = await OidcRig.StartAsync();
        await rig.SignInAsync();
        await rig.ControlAsync(new { rotateKey = true });
        await rig.SignInAsync();
        await rig.ControlAsync(new { signWithRetiredKey = true });
        var problem = await AssertRefusedAsync(rig.TrySignInAsync(), "OIDC_TOKEN");
        Assert.Contains("signature", GetText(problem, "detail"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Removed_group_lowers_or_withdraws_access_and_ends_the_sessions()
    {
        await using var rig = await OidcRig.StartAsync();
        var admin = await rig.SignInAsync();
        await rig.ControlAsync(new { groups = MediaGroup });
        var demoted = await rig.SignInAsync();
        Assert.Equal("operator", GetText(demoted.Body, "role"));
        await AssertSignedOutAsync(rig, admin);

        await rig.ControlAsync(new { groups = Array.Empty<string>() });
        await AssertRefusedAsync(rig.TrySignInAsync(), "OIDC_NO_ACCESS");
        await AssertSignedOutAsync(rig, demoted);
        var account = await FindAccountAsync(rig, "alice");
        Assert.Equal(AccountRole.Viewer, account?.Role);
        Assert.Equal(AccessScope.Nothing, account?.Scope);
    }

    [Fact]
    public async Task Saved_settings_apply_to_existing_accounts_at_once()
    {
        await using var rig = await OidcRig.StartAsync();
        var alice = await rig.SignInAsync();
        await rig.SaveAsync(rig.Settings with { Enabled = false });
        await AssertSignedOutAsync(rig, alice);
        Assert.Equal(AccessScope.Nothing, (await FindAccountAsync(rig, "alice"))?.Scope);
        await OidcRig.ReadAsync(rig.Server.SendAsync(HttpMethod.Post, "/api/auth/oidc/start"), HttpStatusCode.Conflict);

        await rig.SaveAsync(rig.Settings with { Mappings = [new() { Group = "admins", Role = "operator" }] });
        Assert.True(await FindAccountAsync(rig, "alice") is { Role: AccountRole.Operator, Scope: null });
    }

    [Fact]
    public async Task Session_cannot_be_renewed_beyond_its_length()
    {
        await using var rig = await OidcRig.StartAsync();
        var alice = await rig.SignInAsync();
        var stored = await rig.Server.Services.GetRequiredService<SessionStore>().ListSessionsAsync(Cancellation);
        Assert.NotNull(stored.Single(s => s.Session.User == "alice").Session.SsoEndsAt);
        rig.Server.Time.Advance(TimeSpan.FromMinutes(59));
        using var response = await RefreshAsync(rig, alice);
        var renewed = await SignedInUser.ReadAsync(response);
        rig.Server.Time.Advance(TimeSpan.FromMinutes(2));
        await AssertSignedOutAsync(rig, renewed);
    }

    [Fact]
    public async Task Local_sign_in_and_existing_sessions_work_while_the_provider_is_down()
    {
        await using var rig = await OidcRig.StartAsync();
        var alice = await rig.SignInAsync();
        var (callback, cookie) = await rig.AuthorizeAsync();
        await rig.ControlAsync(new { down = true });
        await OidcRig.ReadAsync(rig.CompleteAsync(callback, cookie), HttpStatusCode.BadGateway);
        var problem = await OidcRig.ReadAsync(
            rig.Server.SendAsync(HttpMethod.Post, "/api/auth/oidc/start"),
            HttpStatusCode.BadGateway
        );
        Assert.Contains("Cannot reach the provider", GetText(problem, "detail"), StringComparison.Ordinal);
        await OidcRig.ReadAsync(rig.Server.LoginAsync(), HttpStatusCode.OK);
        await OidcRig.ReadAsync(RefreshAsync(rig, alice), HttpStatusCode.OK);

        await rig.ControlAsync(new { down = false });
        await rig.SignInAsync();
    }

    [Fact]
    public async Task Linked_account_gets_no_password_and_cannot_replace_the_last_local_administrator()
    {
        await using var rig = await OidcRig.StartAsync();
        var alice = await rig.SignInAsync();
        await OidcRig.ReadAsync(rig.Server.LoginAsync("alice", "some password"), HttpStatusCode.Unauthorized);
        var reset = await OidcRig.ReadAsync(
            rig.Server.SendAsync(
                HttpMethod.Patch,
                "/api/users/alice",
                new { password = "some password" },
                alice.Access
            ),
            HttpStatusCode.Conflict
        );
        Assert.Equal("SSO_ACCOUNT", GetText(reset, "code"));
        var removal = await OidcRig.ReadAsync(
            rig.Server.SendAsync(HttpMethod.Delete, "/api/users/admin", bearer: alice.Access),
            HttpStatusCode.Conflict
        );
        Assert.Equal("LAST_ADMIN", GetText(removal, "code"));
    }

    [Fact]
    public async Task Fresh_sign_in_replaces_the_password_once_in_its_session()
    {
        await using var rig = await OidcRig.StartAsync();
        var alice = await rig.SignInAsync();
        var sessions = await rig.Server.Services.GetRequiredService<SessionService>().ListAsync(Cancellation);
        var session = sessions.Single(s => s.IsSso);
        // The provider did not say when the user entered credentials.
        Assert.Equal(DateTimeOffset.MinValue, session.AuthenticatedAt);
        var otherSession = await rig.SignInAsync();

        var confirmation = await OidcRig.ReadAsync(rig.RunPopupAsync(ConfirmPath, alice.Access), HttpStatusCode.OK);
        var body = new { password = GetText(confirmation, "proof") };
        await AssertRefusedAsync(ConfirmAsync(otherSession), "PASSWORD_WRONG");
        await OidcRig.ReadAsync(ConfirmAsync(alice), HttpStatusCode.NoContent);
        Assert.Equal(rig.Server.Time.GetUtcNow(), session.AuthenticatedAt);
        await AssertRefusedAsync(ConfirmAsync(alice), "PASSWORD_WRONG");

        Task<HttpResponseMessage> ConfirmAsync(SignedInUser user) =>
            rig.Server.SendAsync(HttpMethod.Post, "/api/auth/confirm", body, user.Access);
    }

    [Fact]
    public async Task Confirmation_needs_a_new_sign_in_of_the_same_user()
    {
        await using var rig = await OidcRig.StartAsync();
        var alice = await rig.SignInAsync();
        await rig.ControlAsync(new { subject = "subject-2" });
        await AssertRefusedAsync(rig.RunPopupAsync(ConfirmPath, alice.Access), "OIDC_OTHER_USER");

        var anHourAgo = rig.Server.Time.GetUtcNow().AddHours(-1).ToUnixTimeSeconds();
        await rig.ControlAsync(new { subject = "subject-1", overrideClaims = new { auth_time = anHourAgo } });
        await AssertRefusedAsync(rig.RunPopupAsync(ConfirmPath, alice.Access), "OIDC_NOT_FRESH");

        var (signInResponse, _) = await rig.AuthorizeAsync();
        await AssertRefusedAsync(
            rig.Server.SendAsync(HttpMethod.Post, $"{ConfirmPath}/callback", signInResponse, alice.Access),
            "OIDC_STATE"
        );
    }

    [Fact]
    public async Task Tests_report_the_connection_and_the_role_without_creating_an_account()
    {
        await using var rig = await OidcRig.StartAsync();
        var connection = await OidcRig.ReadAsync(TestAsync(rig.Issuer, null), HttpStatusCode.OK);
        Assert.Equal(1, connection.GetProperty("signingKeys").GetInt32());
        var wrongSecret = await OidcRig.ReadAsync(TestAsync(rig.Issuer, "wrong"), HttpStatusCode.BadGateway);
        Assert.Contains("rejected the client", GetText(wrongSecret, "detail"), StringComparison.Ordinal);
        var wrongIssuer = await OidcRig.ReadAsync(TestAsync(rig.Issuer + "/", "secret"), HttpStatusCode.BadGateway);
        Assert.Contains("must match exactly", GetText(wrongIssuer, "detail"), StringComparison.Ordinal);
        // The stored secret is not sent to another issuer.
        await OidcRig.ReadAsync(TestAsync(rig.Issuer + "/other", null), HttpStatusCode.BadRequest);

        var signIn = await OidcRig.ReadAsync(rig.RunPopupAsync("/api/oidc/test", rig.AdminToken), HttpStatusCode.OK);
        Assert.Equal("admin", GetText(signIn.GetProperty("mapping"), "role"));
        Assert.True(signIn.GetProperty("canReauthenticate").GetBoolean());
        Assert.Null(await FindAccountAsync(rig, "alice"));
        Assert.DoesNotContain("for:tests", (await rig.SaveAsync(rig.Settings)).GetRawText(), StringComparison.Ordinal);

        Task<HttpResponseMessage> TestAsync(string issuer, string? clientSecret) =>
            rig.Server.SendAsync(
                HttpMethod.Post,
                "/api/oidc/test",
                new { settings = rig.Settings with { Issuer = issuer }, clientSecret },
                rig.AdminToken
            );
    }

    private static string? GetText(JsonElement json, string name) => json.GetProperty(name).GetString();

    private static Task<Account?> FindAccountAsync(OidcRig rig, string name) =>
        rig.Server.Services.GetRequiredService<AccountStore>().FindAccountAsync(name, Cancellation);

    private static Task<HttpResponseMessage> RefreshAsync(OidcRig rig, SignedInUser user) =>
        rig.Server.SendAsync(HttpMethod.Post, "/api/auth/refresh", cookie: user.RefreshCookie);

    private static async Task AssertSignedOutAsync(OidcRig rig, SignedInUser user) =>
        await OidcRig.ReadAsync(RefreshAsync(rig, user), HttpStatusCode.Unauthorized);

    private static async Task<JsonElement> AssertRefusedAsync(Task<HttpResponseMessage> request, string code)
    {
        var problem = await OidcRig.ReadAsync(request, HttpStatusCode.Forbidden);
        Assert.Equal(code, GetText(problem, "code"));
        return problem;
    }
}
