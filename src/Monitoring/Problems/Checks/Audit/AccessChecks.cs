using static Jarvis.Monitoring.Problems.AuditCheck;

namespace Jarvis.Monitoring.Problems;

/// <summary>Checks of Proxmox's users, API tokens and firewall.</summary>
internal sealed class AccessChecks : IAuditCheckSet
{
    private const string Root = "root@pam";

    public IReadOnlyList<AuditCheck> All =>
        [
            ForCluster("root-no-tfa", c => FindWithoutSecondFactor(c, user => GetId(user) == Root)),
            ForCluster("admin-no-tfa", c => FindWithoutSecondFactor(c, user => IsLocalAdministrator(c, user))),
            ForCluster("tfa-locked", c =>
                from user in c.List(AuditSource.SecondFactors)
                where user["totp-locked"].IsOn || user["tfa-locked-until"].Number > c.Facts.Now.ToUnixTimeSeconds()
                select new Evidence(GetId(user), "locked")
            ),
            ForCluster("root-token", c =>
                from token in GetTokens(c)
                where token.User == Root && token.Settings["privsep"].IsOff && !HasExpired(c, token.Settings)
                select DescribeToken(token.Id, "no privilege separation")
            ),
            ForCluster("admin-token-no-expiry", c =>
                from token in GetTokens(c)
                where token.Settings["expire"].Number is null or 0 && IsAdministrator(c, "token", token.Id)
                select DescribeToken(token.Id, "never expires")
            ),
            ForCluster("token-expired", c =>
                GetTokens(c)
                    .Where(token => HasExpired(c, token.Settings))
                    .Select(token => DescribeToken(token.Id, "expired"))
            ),
            ForCluster("inactive-user-permissions", c =>
                from user in c.List(AuditSource.Users)
                where !IsActive(c, user)
                from entry in c.List(AuditSource.Acl)
                where entry["type"].Text is "user" && entry["ugid"].Text == GetId(user)
                select new Evidence(GetId(user), $"{entry["roleid"].Text} on {entry["path"].Text}")
            ),
            ForCluster("root-no-email", c =>
                from user in c.List(AuditSource.Users)
                let address = user["email"].Text
                where
                    GetId(user) == Root
                    && (address.Length == 0 || address.EndsWith(".invalid", StringComparison.Ordinal))
                select new Evidence(Root, "no valid e-mail address")
            ),
            ForCluster("firewall-disabled", c => When(!IsFirewallEnabled(c), "datacenter firewall", "off")),
            ForCluster("firewall-accepts-all", c =>
                When(
                    IsFirewallEnabled(c) && c.Read(AuditSource.Firewall)["policy_in"].Text is "ACCEPT",
                    "input policy",
                    "ACCEPT"
                )
            ),
        ];

    private static string GetId(ApiValue user) => user["userid"].Text;

    /// <summary>pveum takes the user and the token's name separately. A user's name may itself contain '!'.</summary>
    private static Evidence DescribeToken(string id, string problem) =>
        new(id, problem) { Item = new(id[..id.LastIndexOf('!')]) { Value = id[(id.LastIndexOf('!') + 1)..] } };

    /// <summary>Unlike other flags, this one is an integer that can exceed 1.</summary>
    private static bool IsFirewallEnabled(AuditContext context) =>
        context.Read(AuditSource.Firewall)["enable"].Number > 0;

    private static bool HasExpired(AuditContext context, ApiValue userOrToken) =>
        userOrToken["expire"].Number is > 0 and var expiry && expiry < context.Facts.Now.ToUnixTimeSeconds();

    private static bool IsActive(AuditContext context, ApiValue user) =>
        !user["enable"].IsOff && !HasExpired(context, user);

    private static IEnumerable<(string User, string Id, ApiValue Settings)> GetTokens(AuditContext context) =>
        from user in context.List(AuditSource.Users)
        from token in user["tokens"].Items
        select (GetId(user), $"{GetId(user)}!{token["tokenid"].Text}", token);

    private static bool IsAdministrator(AuditContext context, string type, string id) =>
        context
            .List(AuditSource.Acl)
            .Any(entry =>
                entry["path"].Text is "/"
                && entry["roleid"].Text is "Administrator"
                && entry["type"].Text == type
                && entry["ugid"].Text == id
            );

    /// <summary>Leaves out OpenID users, whose provider can require a second factor that Proxmox does not see.</summary>
    private static bool IsLocalAdministrator(AuditContext context, ApiValue user) =>
        GetId(user) != Root
        && user["realm-type"].Text is not "openid"
        && (
            IsAdministrator(context, "user", GetId(user))
            || user["groups"].Words.Any(group => IsAdministrator(context, "group", group))
        );

    private static IEnumerable<Evidence> FindWithoutSecondFactor(
        AuditContext context,
        Func<ApiValue, bool> isSelected
    ) =>
        from user in context.List(AuditSource.Users)
        where IsActive(context, user) && isSelected(user) && !HasSecondFactor(context, GetId(user))
        select new Evidence(GetId(user), "no second factor");

    private static bool HasSecondFactor(AuditContext context, string user) =>
        context
            .List(AuditSource.SecondFactors)
            .Where(row => GetId(row) == user)
            .SelectMany(row => row["entries"].Items)
            .Any(entry => !entry["enable"].IsOff);
}
