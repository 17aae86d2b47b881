namespace Jarvis.Platform.Auth;

/// <summary>The stored second factors of one account.</summary>
internal sealed record AccountFactors(SecondFactorRow Row, IReadOnlyList<PasskeyRow> Passkeys)
{
    public bool HasTotp => Row.TotpSecret is not null;

    /// <summary>Recovery codes do not count: they exist only alongside another factor.</summary>
    public int Count => Passkeys.Count + (HasTotp ? 1 : 0);

    public IReadOnlyList<PasskeyRow> GetPasskeys(RelyingParty party) =>
        [.. Passkeys.Where(passkey => passkey.Host == party.Host)];
}
