namespace Jarvis.Platform.Auth;

/// <summary>Ends access that a lost phone still has after the second factors of its account were reset.</summary>
internal interface IFactorResetHandler
{
    /// <summary>Runs after the account's sessions have ended.</summary>
    Task OnFactorsResetAsync(string userName);
}
