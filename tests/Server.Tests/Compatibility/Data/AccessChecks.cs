using System.Net;
using System.Text.Json.Nodes;
using System.Web;
using Jarvis.Server.Tests.Platform.Auth;

namespace Jarvis.Server.Tests.Compatibility.Data;

/// <summary>Uses the second factors, single sign-on, OAuth grant, scopes and tainted key of a fixture.</summary>
internal sealed class AccessChecks(JsonNode expected, HttpClient http)
{
    private const string Login = "/api/auth/login";
    private readonly JsonClient _anonymous = new(http);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async Task VerifyAsync()
    {
        await VerifySecondFactorsAsync(expected["secondFactors"]!);
        await VerifySingleSignOnAsync(expected["singleSignOn"]!);
        await VerifyOAuthGrantAsync(expected["oauth"]!);
        await VerifyScopesAsync();
        await VerifyTaintAsync();
    }

    /// <summary>The user's first sign-in has already used the authenticator app.</summary>
    private async Task VerifySecondFactorsAsync(JsonNode factors)
    {
        var user = $"{factors["user"]}";
        var password = $"{expected["passwords"]![user]}";
        await _anonymous.SignInAsync(user, password, $"{factors["recoveryCode"]}");

        var stored = factors["passkey"]!;
        var origin = $"http://{stored["host"]}";
        (string, string)[] headers = [("Host", $"{stored["host"]}"), ("Origin", origin)];
        using var refused = await _anonymous.SendAsync(HttpMethod.Post, Login, new { user, password }, headers);
        Assert.Equal(HttpStatusCode.Unauthorized, refused.StatusCode);
        var problem = JsonNode.Parse(await refused.Content.ReadAsStringAsync(Cancellation))!;
        var challenge = problem["secondFactor"]!["passkey"]!;
        using var authenticator = new SoftwareAuthenticator(origin);
        authenticator.Import(
            Convert.FromBase64String($"{stored["id"]}"),
            Convert.FromBase64String($"{stored["privateKey"]}")
        );
        var passkey = new
        {
            challengeId = challenge["challengeId"],
            credential = authenticator.Sign($"{challenge["optionsJson"]}"),
        };
        await _anonymous.PostAsync(
            Login,
            new
            {
                user,
                password,
                passkey,
            },
            headers
        );

        var code = factors["usedRecoveryCode"];
        using var reused = await _anonymous.SendAsync(
            HttpMethod.Post,
            Login,
            new
            {
                user,
                password,
                code,
            }
        );
        Assert.Equal(HttpStatusCode.Unauthorized, reused.StatusCode);
    }

    private async Task VerifySingleSignOnAsync(JsonNode singleSignOn)
    {
        var started = await _anonymous.SendAsync(HttpMethod.Post, "/api/auth/oidc/start");
        var cookie = started.Headers.GetValues("Set-Cookie").Single().Split(';')[0];
        var flow = JsonNode.Parse(await JsonClient.ReadTextAsync(started))!;
        var nonce = HttpUtility.ParseQueryString(new Uri($"{flow["url"]}").Query)["nonce"];

        var callback = new { state = flow["state"], code = nonce };
        var session = await _anonymous.PostAsync("/api/auth/oidc/callback", callback, ("Cookie", cookie));

        // Without the stored link, the sign-in would create a second account with another name.
        var account = await _anonymous.WithToken(session["accessToken"]).GetAsync("/api/auth/me");
        Assert.Equal($"{singleSignOn["claims"]!["preferred_username"]}", $"{account["user"]}");
    }

    private async Task VerifyOAuthGrantAsync(JsonNode oauth)
    {
        await AssertListsToolsAsync(oauth["accessToken"]);

        using var form = new FormUrlEncodedContent(
            oauth["refreshForm"]!.AsObject().ToDictionary(field => field.Key, field => $"{field.Value}")
        );
        var tokens = await JsonClient.ReadTextAsync(await http.PostAsync("/api/oauth/token", form, Cancellation));
        await AssertListsToolsAsync(JsonNode.Parse(tokens)!["access_token"]);

        async Task AssertListsToolsAsync(JsonNode? token) =>
            Assert.NotEmpty((await _anonymous.WithToken(token).CallMcpAsync("tools/list"))["tools"]!.AsArray());
    }

    /// <summary>The key has a grant for this call, which it may not use while it is tainted.</summary>
    private async Task VerifyTaintAsync()
    {
        var key = _anonymous.WithToken(expected["apiKeys"]!["tainted"]);
        var result = await key.PostAsync("/api/tools/execute", expected["idempotent"]!["body"]);
        Assert.NotNull(result["approval"]);
    }

    private async Task VerifyScopesAsync()
    {
        var poolUser = await _anonymous.SignInAsync("sue", $"{expected["passwords"]!["sue"]}");
        var guests = (await poolUser.GetAsync("/api/clusters/lab"))["guests"]!.AsArray();
        Assert.Equal([100, 102], guests.Select(guest => guest!["vmid"]!.GetValue<int>()).Order());

        var tagKey = _anonymous.WithToken(expected["apiKeys"]!["scoped"]);
        var containers = (await tagKey.CallToolAsync("get_containers", new { cluster = "lab" })).ToJsonString();
        Assert.Contains("\"dns\"", containers, StringComparison.Ordinal);
        Assert.DoesNotContain("\"cache\"", containers, StringComparison.Ordinal);
    }
}
